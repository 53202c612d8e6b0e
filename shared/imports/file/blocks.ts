import type { SheetLine } from '../../files/sheet'

/**
 * Merges all headings and moves each cell under the right one. A report repeats its headings on each page, and a sheet
 * may have separate headings for each show.
 */
export function underAllHeadings(
  first: readonly string[],
  lines: readonly SheetLine[],
): { headings: string[]; rows: SheetLine[] } {
  const headings = [...first]
  const known = new Set(first.filter(Boolean).map(heading => heading.toLowerCase()))
  function isHeadings(cells: readonly string[]): boolean {
    const alike = cells.filter(cell => cell && cell.length < 80 && known.has(cell.toLowerCase())).length
    return (
      alike >= Math.min(2, known.size) &&
      2 * alike >= cells.filter(Boolean).length &&
      !cells.some(cell => /^[\W\d]*\d[\W\d]*$/.test(cell) && !known.has(cell))
    )
  }
  function columnsOf(cells: readonly string[]): number[] {
    const columns: number[] = []
    for (const cell of cells) {
      const at = headings.findIndex(
        (heading, n) => heading.toLowerCase() === cell.toLowerCase() && !columns.includes(n),
      )
      columns.push(at < 0 ? headings.push(cell) - 1 : at)
    }
    return columns
  }
  let columns = [...first.keys()]
  const placed = lines.flatMap(line => {
    if (!isHeadings(line.cells)) return { line, columns }
    columns = columnsOf(line.cells)
    return []
  })
  const isPlain = (columns: readonly number[]) =>
    columns.length === headings.length && columns.every((column, n) => column === n)
  const rows = placed.map(({ line, columns: own }) => {
    if (isPlain(own)) return line
    const cells: string[] = []
    // Extra cells past the end of a block's headings also go past the end of the merged headings.
    for (const [n, cell] of line.cells.entries()) cells[own[n] ?? headings.length + n - own.length] = cell
    return { ...line, cells: Array.from(cells, cell => cell ?? '') }
  })
  return { headings, rows }
}

interface SheetBlocks {
  headings: string[]
  titles: SheetLine[]
  rows: SheetLine[]
}

/** Stacks two or three side-by-side lists that have the same headings, keeping each list under its own titles. */
export function oneBelowTheOther({ headings, titles, rows }: SheetBlocks): SheetBlocks {
  const starts = headings.flatMap((heading, n) => (heading && heading === headings.find(Boolean) ? n : []))
  const cellsOf = (cells: readonly string[], n: number) => cells.slice(starts[n], starts[n + 1])
  const [first = [], ...others] = starts.map((_, n) => cellsOf(headings, n).filter(Boolean))
  if (first.length < 2 || others.length === 0 || others.some(other => other.join() !== first.join()))
    return { headings, titles, rows }
  const partOf = (lines: readonly SheetLine[], n: number) =>
    lines.map(line => ({ ...line, cells: cellsOf(line.cells, n) })).filter(({ cells }) => cells.some(Boolean))
  if (partOf(titles, 1).length > 0)
    return {
      headings: cellsOf(headings, 0),
      titles: partOf(titles, 0),
      rows: starts.flatMap((_, n) => partOf(n === 0 ? rows : [...titles, ...rows], n)),
    }
  // A title further down applies to all the lists, so they are read row by row.
  return {
    headings: cellsOf(headings, 0),
    titles,
    rows: rows.flatMap(row => starts.flatMap((_, n) => partOf([row], n))),
  }
}
