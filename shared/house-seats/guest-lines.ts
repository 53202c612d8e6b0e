import { folded } from '../base/folded'
import { personKey } from '../customers/surname'
import type { GuestWarning, ListedGuest } from './guest-cells'
import { readRow, type GuestSheetFormat, sheetHeadedBy, unknownHeadings } from './guest-columns'
import { mayBeTerms, readHeading } from './guest-headings'
import { group, readShape } from './guest-shapes'

export const guestsAtOnce = 200

/** How a line was read. A heading or a total has neither a guest nor a problem. */
export interface ReadLine extends Partial<GuestWarning> {
  /** From 1. */
  line: number
  typed: string
  guest?: ListedGuest
}

/** A performance's lists have a name once, whoever invites. */
export const guestKey = ({ name }: Pick<ListedGuest, 'name'>): string => personKey(name)

/** Matches the folded line. */
const total =
  /^(grand |sub ?)?(totals?|sum|summe|(ins)?gesamt)( (guests|tickets|seats|places|comps|gaste|karten|platze))?( \d|$)/
/** Matches a folded name that keeps places for nobody yet. */
const nobody = /^(spares?|reserved?|extras?|unallocated|rest|free|frei|n n)$/
/** A folded heading that is about the list, and names no host. */
const aboutList = /\b((guest|gaste)?liste?|names|namen|updated?|tonight|today|heute)\b/
/** A folded text with such a word names a group or an occasion more often than a person. */
const ofMany =
  /\b(of|members|staff|team|crew|cast|company|board|guests|friends|patrons|volunteers|sponsors|donors|critics|reviewers|artists|vips|opening|premiere|night|mitglieder|mitarbeiter|vorstand|ehrengaste|freikarten)\b/
/** The lines of an email around its list. */
const greeting =
  /^((hi|hello|dear|hallo|lieber?)( [^\d,]+)?[,!]$|best,$|((many )?thanks|thank you|cheers|(\w+ )?regards|best wishes|sent from|danke|vielen dank|(\S+ ){0,2}grü(ß|ss)en?|von meinem)\b)/i

/** Whether a line outside a sheet may be a heading. A number of places settles it. */
function mayBeHeading(typed: string, title: string): boolean {
  const words = folded(typed)
  if (/^(guest ?list|gasteliste)\b/.test(words) || words === folded(title)) return true
  if (/[\d+,(]/.test(typed)) return false
  const hasTitle = title.includes(' ') && words.includes(folded(title))
  return (
    hasTitle ||
    aboutList.test(words) ||
    (ofMany.test(words) && !/ (and|plus|with|und|mit) /.test(words)) ||
    group.test(words) ||
    /^[a-z]+$/.test(words)
  )
}

/**
 * Reads a pasted list: the rows of a sheet by its headings, and other lines by their shape. What fits neither is a
 * doubt. A line such as `Press:` names the host of those below it, unless there is a `typedHost`.
 * @param title the performance's name, which often heads a list
 */
export function readGuestLines(
  text: string,
  usualHost: string,
  typedHost = '',
  title = '',
): { lines: ReadLine[]; guests: ListedGuest[]; wrong: ReadLine[] } {
  const guests = new Map<string, ListedGuest>()
  let hostAbove = usualHost
  let sheet: GuestSheetFormat | undefined
  function read(typed: string): Omit<ReadLine, 'line' | 'typed'> {
    if (total.test(folded(typed))) return {}
    const heading = /^([^:]{1,80}):\s*$/.exec(typed)?.[1]?.trim()
    if (heading) {
      const reading = readHeading(heading, usualHost, title)
      hostAbove = 'problem' in reading ? usualHost : reading.host
      return 'problem' in reading ? reading : {}
    }
    const headed = sheetHeadedBy(typed)
    if (headed) {
      sheet = headed.titles.length > 1 ? headed : undefined
      const unread = unknownHeadings(headed).join(', ')
      return unread ? { problem: 'column', unread } : {}
    }
    if (greeting.test(typed.trim())) return { problem: 'greeting' }
    const above = sheet && typed.includes(sheet.separator) ? sheet : undefined
    if (!above && mayBeHeading(typed, title)) return { problem: 'heading' }
    const reading = above ? readRow(above, typed) : readShape(typed)
    if ('problem' in reading) return reading
    if (nobody.test(folded(reading.name))) return { problem: 'remark', unread: reading.name }
    if (mayBeTerms(reading)) return { problem: 'terms', unread: reading.host }
    const guest = { ...reading, host: reading.host || typedHost || hostAbove }
    if (guests.has(guestKey(guest))) return { problem: 'twice' }
    guests.set(guestKey(guest), guest)
    return { guest }
  }
  const lines = text
    .split(/\r?\n/)
    .flatMap((typed, n) => (/^[\s,;=_-]*$/.test(typed) ? [] : { line: n + 1, typed, ...read(typed) }))
  return { lines, guests: [...guests.values()], wrong: lines.filter(({ problem }) => problem) }
}

/** A performance's guests by `guestKey`. One who got more places later has several orders. */
export function listedByName<Place>(
  guests: readonly { name: string; host: string; places: readonly Place[] }[],
) {
  const listed = new Map<string, { name: string; host: string; places: Place[] }>()
  for (const { name, host, places } of guests) {
    const known = listed.get(guestKey({ name })) ?? { name, host, places: [] }
    listed.set(guestKey({ name }), { ...known, places: [...known.places, ...places] })
  }
  return listed
}
