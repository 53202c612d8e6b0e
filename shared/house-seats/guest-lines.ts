import { folded } from '../base/folded'
import { personKey } from '../customers/surname'
import type { GuestWarning, ListedGuest } from './guest-cells'
import { type GuestSheetFormat, readRow, sheetHeadedBy, unknownHeadings } from './guest-columns'
import { mayBeTerms, readHeading } from './guest-headings'
import { group, readShape } from './guest-shapes'

export const guestsAtOnce = 200

/** How a line was read. A heading or a total has neither a guest nor a problem. */
export interface ReadLine extends Partial<GuestWarning> {
  /** The line number, starting at 1. */
  line: number
  typed: string
  guest?: ListedGuest
}

/** A name appears only once across a performance's lists, regardless of host. */
export const guestKey = ({ name }: Pick<ListedGuest, 'name'>): string => personKey(name)

/** Matches the folded text of a totals line. */
const total =
  /^(grand |sub ?)?(totals?|sum|summe|(ins)?gesamt)( (guests|tickets|seats|places|comps|gaste|karten|platze))?( \d|$)/
/** Matches a folded placeholder name for places not yet assigned. */
const nobody = /^(spares?|reserved?|extras?|unallocated|rest|free|frei|n n)$/
/** Matches a folded heading that describes the list rather than naming a host. */
const aboutList = /\b((guest|gaste)?liste?|names|namen|updated?|tonight|today|heute)\b/
/** Folded text containing one of these words is more likely a group or an occasion than a person. */
const ofMany =
  /\b(of|members|staff|team|crew|cast|company|board|guests|friends|patrons|volunteers|sponsors|donors|critics|reviewers|artists|vips|opening|premiere|night|mitglieder|mitarbeiter|vorstand|ehrengaste|freikarten)\b/
/** The greetings and sign-offs around a list in an email. */
const greeting =
  /^((hi|hello|dear|hallo|lieber?)( [^\d,]+)?[,!]$|best,$|((many )?thanks|thank you|cheers|(\w+ )?regards|best wishes|sent from|danke|vielen dank|(\S+ ){0,2}grü(ß|ss)en?|von meinem)\b)/i

/** Whether a line outside a sheet could be a heading. A line that gives a number of places cannot be one. */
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
 * Reads a pasted list: sheet rows by their headings, and other lines by their format. Anything else produces a warning. A
 * line such as `Press:` sets the host for the lines below it, unless there is a `typedHost`.
 * @param title the performance's name, which often appears at the top of a list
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

/** A performance's guests by `guestKey`. A guest who was given more places later has several orders. */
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
