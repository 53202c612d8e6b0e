/** The maximum file size. A pretix plan with 60,000 seats is about 25 MB. */
export const bytesAtMost = 40_000_000

/** Why a whole file is refused. */
export type Unreadable =
  | 'empty'
  | 'too-large'
  | 'unpacks-too-large'
  | 'picture'
  | 'pdf'
  | 'old-workbook'
  | 'archive'
  | 'broken'
  | 'open-quote'
  | 'no-plan'
  | 'no-circles'
  | 'too-many-seats'
  | 'too-many-zones'

export class UnreadableFile extends Error {
  override readonly name = 'UnreadableFile'
  /** @param figure the limit that was exceeded, or the line where the error is */
  constructor(
    readonly reason: Unreadable,
    readonly figure = 0,
  ) {
    super(reason)
  }
}

/** Call this before reading a file's content. @throws UnreadableFile */
export function checkSize(bytes: number): void {
  if (bytes > bytesAtMost) throw new UnreadableFile('too-large', bytesAtMost)
}
