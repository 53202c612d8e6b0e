/** An import that cannot go on. Its message is one sentence for the person who began it. */
export class ImportFailure extends Error {
  override readonly name = 'ImportFailure'
}
