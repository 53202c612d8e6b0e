/** Spreadsheets treat text that starts with these characters as a formula. Such text is prefixed with an apostrophe. */
const formula = /^[=+\-@\t\r]/

/** Escapes user-entered text, so that a spreadsheet treats the cell as text. */
export const csvText = (text: string): string => (formula.test(text) ? `'${text}` : text)

/** Builds a CSV file. It begins with a byte order mark, because some spreadsheets otherwise guess the wrong encoding. */
export const csvFile: typeof csvLines = (lines, format) => `\uFEFF${csvLines(lines, format)}`

/** Formats rows of cells as CSV. */
export function csvLines(lines: readonly string[][], { decimalMark }: { decimalMark: string }): string {
  // In locales that use a decimal comma, spreadsheets expect semicolons.
  const separator = decimalMark === ',' ? ';' : ','
  const quoted = (cell: string) =>
    /["\r\n]/.test(cell) || cell.includes(separator) ? `"${cell.replaceAll('"', '""')}"` : cell
  return lines.map(line => `${line.map(quoted).join(separator)}\r\n`).join('')
}
