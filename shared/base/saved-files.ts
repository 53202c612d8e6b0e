/** The kinds of file that a page may save: each ending with its MIME type. The desktop application refuses all others. */
export const fileTypes = {
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  csv: 'text/csv',
  json: 'application/json',
  parquet: 'application/vnd.apache.parquet',
  zip: 'application/zip',
  png: 'image/png',
  pdf: 'application/pdf',
} as const

export type FileEnding = keyof typeof fileTypes

/** A file's name in any language and alphabet. */
export type FileName = `${string}.${FileEnding}`

/** A document is shown, to be read and printed now. An export is saved. */
export type FilePurpose = 'shown' | 'saved'

/**
 * The address of a download, which tells the desktop application the file's purpose and name. Chromium's own name for it
 * is just "download" if the system's locale lacks one of its letters.
 */
export const downloadAddress = (blobAddress: string, purpose: FilePurpose, name: string): string =>
  `${blobAddress}#purpose=${purpose}&name=${encodeURIComponent(name)}`

/** The name's ending, if a page may save such a file. */
export function endingOf(name: FileName): FileEnding
export function endingOf(name: string): FileEnding | undefined
export function endingOf(name: string): string | undefined {
  return Object.keys(fileTypes).find(ending => name.endsWith(`.${ending}`))
}
