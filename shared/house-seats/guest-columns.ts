import { folded } from '../base/folded'
import {
  cellsOf,
  checked,
  countIn,
  isSeveral,
  no,
  type ParsedGuest,
  separatorOf,
  unquoted,
  yes,
} from './guest-cells'

/** Patterns that identify a column by its whole folded heading. The `companions` count excludes the guest. */
const headings = {
  name: /^((full |guest |guest s )?names?|namen|attendee|invitee|who)$/,
  first: /^((first|given|fore|christian|vor) ?names?|first)$/,
  last: /^((last|sur|family|second|nach|familien|zu) ?names?|last)$/,
  count:
    /^((no|number|total|anzahl) (of )?)?(tickets?|tix|comps|seats|places|count|qty|quantity|how many|anzahl|(frei)?karten|platze|personen)$/,
  companions: /^(plus( ones?| 1s?)?|(extra|additional) guests|companions?|begleit(ung(en)?|personen))$/,
  host: /^(host|guests? of|invited by|outlet|publication|company|organi[sz]ation|(gaste? |eingeladen )?von|gastgeber|medium|redaktion|firma)$/,
  answer: /^(rsvp|attending|coming|confirmed|zusage|zugesagt|kommt)$/,
  unused: /^(e ?mail( address| adresse)?|(tele)?phone( number)?|mobile|tel|telefon|handy)$/,
}
type GuestColumnKind = keyof typeof headings
const kinds = Object.keys(headings) as GuestColumnKind[]

function kindOf(title: string, at: number): GuestColumnKind | undefined {
  if (/^[-–#]$|^[-–] ?\S/.test(title)) return 'unused'
  const words = folded(title.replace('+', 'plus '))
  // Unless it comes first, this column could hold either the number of companions or their names.
  if (/^(guests?|gast|gaste)$/.test(words)) return at === 0 ? 'name' : undefined
  return kinds.find(kind => headings[kind].test(words))
}

export interface GuestSheetFormat {
  separator: string
  /** One per column. Undefined if the heading is empty, unknown or a duplicate. */
  columns: (GuestColumnKind | undefined)[]
  titles: string[]
}

/** Reads a line as a sheet's headings, provided that it includes a name column. */
export function sheetHeadedBy(line: string): GuestSheetFormat | undefined {
  const separator = separatorOf(line)
  const titles = cellsOf(line, separator).map(unquoted)
  const all = titles.map(kindOf)
  const hasBothParts = all.includes('first') && all.includes('last')
  const columns = all.map((kind, at) =>
    (kind === 'name' && hasBothParts) || (kind !== 'unused' && all.indexOf(kind) < at) ? undefined : kind,
  )
  // `Last, James` and `Guest, Ann` are guests' names, not headings.
  const needed = /^(last|first|guest|gast)$/i.test(titles[0] ?? '') && separator === ',' ? 2 : 1
  const hasName = columns.some(kind => kind === 'name' || kind === 'first' || kind === 'last')
  return hasName && columns.filter(Boolean).length >= needed ? { separator, columns, titles } : undefined
}

export const unknownHeadings = ({ columns, titles }: GuestSheetFormat): string[] =>
  titles.filter((title, at) => title && !columns[at])

const companionsIn = (cell: string) =>
  cell === '' || no.test(cell) ? 0 : yes.test(cell) ? 1 : countIn(cell.replace(/^\+ */, ''))

/** Each cell is interpreted strictly according to its heading. */
export function readRow({ separator, columns, titles }: GuestSheetFormat, row: string): ParsedGuest {
  const cells = cellsOf(row, separator).map(unquoted)
  const cell = (kind: GuestColumnKind) => cells[columns.indexOf(kind)] ?? ''
  const [first = '', last = ''] = [cell('first'), cell('name'), cell('last')].filter(Boolean)
  const name = last.includes(' ') ? `${last}, ${first}` : `${first} ${last}`.trim()
  if (columns.includes('answer') && !yes.test(cell('answer')))
    return { problem: 'answer', unread: cell('answer') }

  const companions = companionsIn(cell('companions'))
  if (companions === undefined) return { problem: 'number', unread: cell('companions') }
  const isCounted = columns.includes('count')
  const count = isCounted ? countIn(cell('count')) : companions + 1
  if (count === undefined) return { problem: cell('count') ? 'number' : 'empty', unread: cell('count') }
  const beyond = cells.find((cell, at) => cell && !titles[at])
  if (beyond) return { problem: 'beyond', unread: beyond }
  if (cell('companions') && count !== companions + 1) return { problem: 'sum' }
  if (!isCounted && isSeveral(name)) return { problem: 'count' }
  return checked({ name, count, host: cell('host') })
}
