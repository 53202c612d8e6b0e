import { joined } from '../../../base/folded'
import { numberIn } from '../words'

/** How a value is represented in a cell. `read` returns invalid text unchanged, so that the schema rejects it. */
interface Codec {
  write(value: never, decimalMark: string): string
  read(cell: string): unknown
}

/**
 * Matches values that a spreadsheet would run as formulas, trim, or convert to numbers or dates. They are escaped with a
 * leading apostrophe, as is text that already starts with an apostrophe.
 */
const fragile = /^$|^[=+\-@'\s]|\s$|^0\d|^\d+[-/.,:e][-\d/.,:]+$|^\d{12,}$/i

const text = {
  write: (value: string) => (fragile.test(value) ? `'${value}` : value),
  read: (cell: string) => (cell.startsWith("'") ? cell.slice(1) : cell.trim()),
}
const figure = {
  write: (value: number, decimalMark: string) => String(value).replace('.', decimalMark),
  read: (cell: string) => numberIn(cell.trim()) ?? cell,
}
const flag: Codec = {
  write: (value: boolean) => (value ? 'yes' : 'no'),
  read: cell =>
    /^(yes|ja|true|wahr|x|1)$/i.test(cell) ? true : /^(no|nein|false|falsch|0)$/i.test(cell) ? false : cell,
}
const ids: Codec = {
  write: (value: string[]) => text.write(value.join(' ')),
  read: cell => text.read(cell).split(' '),
}
const outline: Codec = {
  write: (value: number[][], decimalMark) =>
    text.write(value.map(point => point.map(one => figure.write(one, decimalMark)).join(' ')).join(' / ')),
  read: cell =>
    text
      .read(cell)
      .split('/')
      .map(point => point.trim().split(/\s+/).map(figure.read)),
}

/** The columns that follow `record` in our own CSV format, each with its field. Headings are always in English. */
export const columns = {
  section: ['section', text],
  row: ['row', text],
  seat: ['label', text],
  zone: ['zone', text],
  x: ['x', figure],
  y: ['y', figure],
  kind: ['kind', text],
  id: ['id', text],
  companion_of: ['companionOf', text],
  instead_of: ['insteadOf', ids],
  view_note: ['viewNote', text],
  door: ['door', text],
  grade: ['grade', figure],
  held_for: ['heldFor', text],
  removable: ['isRemovable', flag],
  table: ['isTable', flag],
  name: ['name', text],
  level: ['level', text],
  colour: ['colour', text],
  capacity: ['capacity', figure],
  width: ['width', figure],
  points: ['points', outline],
  data: ['data', text],
} as const satisfies Record<string, readonly [string, Codec]>

/** One line of the file. `record` is its record type. */
export type PlanRecordFields = { record: string } & {
  [Field in (typeof columns)[keyof typeof columns][0]]?: unknown
}

export function isOwnHeading(cells: readonly string[]): boolean {
  const names = cells.map(joined)
  return ['record', 'section', 'id'].every(name => names.includes(name))
}
