/** Spreadsheets treat text that starts with these characters as a formula, so it is prefixed with an apostrophe. */
const formula = /^[=+\-@\t\r]/

/** Escapes user-entered text, so that a spreadsheet treats the cell as text. */
export const csvText = (text: string): string => (formula.test(text) ? `'${text}` : text)

/** A CSV file. It begins with a byte order mark, without which some spreadsheets guess the wrong encoding. */
export const csvFile: typeof csvLines = (lines, format) => `\uFEFF${csvLines(lines, format)}`

/** Formats rows of cells as CSV. */
export function csvLines(lines: readonly string[][], { decimalMark }: { decimalMark: string }): string {
  // Spreadsheets expect semicolons where the comma is the decimal mark.
  const separator = decimalMark === ',' ? ';' : ','
  const quoted = (cell: string) =>
    /["\r\n]/.test(cell) || cell.includes(separator) ? `"${cell.replaceAll('"', '""')}"` : cell
  return lines.map(line => `${line.map(quoted).join(separator)}\r\n`).join('')
}
