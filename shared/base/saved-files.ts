/** The file types that a page is allowed to save. The desktop application refuses all others. */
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

/** A document is shown for reading and printing straight away, whereas an export is saved. */
export type FilePurpose = 'shown' | 'saved'

/**
 * A download URL that passes the file's purpose and name to the desktop application. Chromium would name the file just
 * "download" if the name contains a character that the system locale lacks.
 */
export const downloadAddress = (blobAddress: string, purpose: FilePurpose, name: string): string =>
  `${blobAddress}#purpose=${purpose}&name=${encodeURIComponent(name)}`

/** The name's extension, if a page is allowed to save that type of file. */
export function endingOf(name: FileName): FileEnding
export function endingOf(name: string): FileEnding | undefined
export function endingOf(name: string): string | undefined {
  return Object.keys(fileTypes).find(ending => name.endsWith(`.${ending}`))
}
