/** An import that cannot continue. Its message is a single sentence for the user who started it. */
export class ImportFailure extends Error {
  override readonly name = 'ImportFailure'
}
