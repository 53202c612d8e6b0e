import type { Line } from '../../files/sheet'

/**
 * A report repeats its headings on each page, and a sheet may have a block with headings of its own for each show. This
 * gives all headings once, and each cell under its own.
 */
export function underAllHeadings(
  first: readonly string[],
  lines: readonly Line[],
): { headings: string[]; rows: Line[] } {
  const headings = [...first]
  const known = new Set(first.filter(Boolean).map(own => own.toLowerCase()))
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
        (own, n) => own.toLowerCase() === cell.toLowerCase() && !columns.includes(n),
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
  const isPlain = (own: readonly number[]) =>
    own.length === headings.length && own.every((column, n) => column === n)
  const rows = placed.map(({ line, columns: own }) => {
    if (isPlain(own)) return line
    const cells: string[] = []
    // Cells beyond a block's headings stay beyond all.
    for (const [n, cell] of line.cells.entries()) cells[own[n] ?? headings.length + n - own.length] = cell
    return { ...line, cells: Array.from(cells, cell => cell ?? '') }
  })
  return { headings, rows }
}

/** To save paper, a sheet may have two or three lists with the same headings side by side. This gives them one below the other. */
export function oneBelowTheOther(
  headings: readonly string[],
  rows: readonly Line[],
): { headings: string[]; rows: Line[] } {
  const starts = headings.flatMap((own, n) => (own && own === headings.find(Boolean) ? n : []))
  const parts = starts.map((start, n) => (cells: readonly string[]) => cells.slice(start, starts[n + 1]))
  const [first = [], ...others] = parts.map(part => part(headings).filter(Boolean))
  if (first.length < 2 || others.length === 0 || others.some(own => own.join() !== first.join()))
    return { headings: [...headings], rows: [...rows] }
  return {
    headings: parts[0]?.(headings) ?? [],
    rows: parts
      .flatMap(part => rows.map(row => ({ ...row, cells: part(row.cells) })))
      .filter(({ cells }) => cells.some(Boolean)),
  }
}
