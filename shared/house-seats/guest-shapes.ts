import { folded } from '../base/folded'
import { isOrganisation } from '../customers/surname'
import {
  cellsOf,
  checked,
  countIn,
  type GuestWarning,
  isSeveral,
  namesake,
  no,
  numberOf,
  numeral,
  type ParsedGuest,
  placesWord,
  remarkIn,
  separatorOf,
  unquoted,
  yes,
} from './guest-cells'

/** Matches folded text that names a group of guests. */
export const group =
  /^(the )?(presse?|media|vips?|band|cast|crew|staff|board|sponsor(s|en)|family|friends|comps)$/

const companion = 'guest|friend|wife|husband|partner|partnerin|frau|mann|gast|begleitung'
const companions = `(?:[+&]|\\b(?:plus|and|with|und|mit) ) *(?:(${numeral})(?: *(?:${companion}|guests|friends|others|gästen?|begleitungen|personen))?|(?:a )?(?:${companion}))`

/** The ways to write a number next to a name. `more` is 1 if the number excludes the guest. */
const marks = [
  { pattern: `[,;\\t ]*${companions}$`, more: 1 },
  { pattern: ` *\\(${companions}\\)$`, more: 1 },
  { pattern: '^(\\d+) ?[x×] ', more: 0 },
  { pattern: ' [x×] ?(\\d+)$', more: 0 },
  { pattern: `(?: [-–]|:)? (${numeral}) ?(?:[x×]|${placesWord})$`, more: 0 },
  { pattern: ` *\\([x×]?(${numeral})(?: ?(?:[x×]|${placesWord}))?\\)$`, more: 0 },
  { pattern: '(?: [-–]|:) (\\d+)$', more: 0 },
].map(({ pattern, more }) => ({ pattern: new RegExp(pattern, 'i'), more }))

function withoutMark(text: string): { rest: string; count?: number; isTotal?: boolean } {
  for (const { pattern, more } of marks) {
    const [mark, word = '1'] = pattern.exec(text) ?? []
    if (mark) return { rest: text.replace(pattern, ''), count: numberOf(word) + more, isTotal: more === 0 }
  }
  return { rest: text }
}

const aside = /(?<=\S)(?: *\(([^()]+)\)|(?: +[-–—] | *[,;\t]) *([^,;\t()]+))$/

const papers =
  'Echo|Guardian|Observer|Telegraph|Independent|Herald|Gazette|Journal|Chronicle|Variety|Stage|Spiegel'
const stations = 'BBC|RT[ÉE]|ITV|ARD|ZDF|ORF'
const outlet = new RegExp(
  `^(${stations})( |$)|^Channel \\d$|^(The )?(Evening|Daily|Morning|Sunday) (Echo|Mail|Post|Standard|Mirror|Star|World|Express|Herald|Telegraph|Independent)$|^(The )?(${papers})$`,
)
/** After a first name and a surname, these words are a host or a day rather than part of the name. */
const noSurname = new RegExp(
  `(?<=\\S \\S+ )(${papers}|${stations}|times|examiner|echo|news|magazine|zeitung|presse?|vip|aaa|\\bout|\\bno|standby|reserve|sick|photographer|reviewer|critic|journalist|editor|agent|manager|driver|producer|director|promoter|fotograf(in)?|kritiker(in)?|cast|crew|staff|board|sponsor|(mon|tues|wednes|thurs|fri|satur|sun)day|(mon|diens|donners|frei|sams|sonn)tag|mittwoch)$`,
  'i',
)
/** Matches a name of two to five words followed by a bare number, unless the number belongs to the last word (`Radio 1`). */
const beforeBareNumber = new RegExp(
  `^(\\p{L}[^\\s,;(]*(?: \\p{L}[^\\s,;(]*){1,4})(?<! (?:${stations}|channel|radio|row|seats?|table|box|reihe|platz|tisch|loge)) (\\d+)$`,
  'iu',
)
/** Matches a number that could be a count, which is any number outside a station's name. */
const looseNumber = new RegExp(`(?<!Radio |Channel )\\b(${numeral})\\b`, 'i')

/** Whether the text is clearly a host. Other text next to a name could be a remark, a companion or the next guest. */
export const isPlainlyHost = (text: string) =>
  (isOrganisation(text) || group.test(folded(text)) || outlet.test(text)) && !looseNumber.test(text)

function withoutHost(text: string): { rest: string; host: string } {
  const [, bracketed, host = bracketed ?? ''] = aside.exec(text) ?? []
  return isPlainlyHost(host) ? { rest: text.replace(aside, ''), host: host.trim() } : { rest: text, host: '' }
}

const particle =
  'van|von|de[nrl]?|della|di|da|du|la|le|zu|al|bin|(?:mac|nic|mhic)(?: an| giolla)?|mc|ní|uí|ó|st\\.?'
/** Matches a name written surname first, such as `Lovelace, Ada Mary` or `Ó Súilleabháin, Seán`. */
const filedName = new RegExp(`^(?:[^ ,]+, *[^ ,]+(?: [^ ,]+)?|(?:(?:${particle}) )+[^ ,]+, *[^ ,]+)$`, 'i')
const smallWord = new RegExp(`^(${particle}|and|und|the|of|family|an|[dl]['’].+|[th][A-ZÁÉÍÓÚ].+)$`)

/** The reason why a text is not a single name, if any. */
function doubtAbout(text: string): GuestWarning | undefined {
  const name = text.replace(namesake, '')
  if (/^"[^"]*"$/.test(name)) return undefined
  const [first = '', second = '', ...more] = cellsOf(name, separatorOf(name))
  if (/[\t;]/.test(name)) return { problem: first.includes(' ') && second.includes(' ') ? 'pair' : 'columns' }
  if (second && (more.length > 0 || !filedName.test(name) || yes.test(second) || no.test(second)))
    return { problem: 'pair' }
  const [, bracketed, unread = bracketed] = second ? [] : (aside.exec(name) ?? [])
  return unread ? { problem: 'host', unread } : undefined
}

/** Whether a name reads like a sentence. This matters when no separator marks the end of the name. */
function isSentence(name: string): boolean {
  const words = name.replace(namesake, '').split(/ +/)
  if (name === name.toLowerCase()) return words.length > 3
  return words.length > 5 || words.some(word => /^\p{Ll}/u.test(word) && !smallWord.test(word))
}

/** Reads a line made of cells, such as `Ada Lovelace, 2, The band` or `Tom Hale, Irish Times, 2`. */
function inCells(cells: readonly string[], at: number, count: number, separator: string): ParsedGuest {
  const { rest, host: before } = withoutHost(cells.slice(0, at).join(separator === ',' ? ', ' : separator))
  const [host = '', beyond] = [before, ...cells.slice(at + 1).map(unquoted)].filter(Boolean)
  if (beyond) return { problem: 'columns', unread: beyond }
  const isOwnCell = separator !== ',' && !rest.includes(separator)
  return (
    doubtAbout(isOwnCell ? rest.replace(',', '') : rest) ?? checked({ name: unquoted(rest), count, host })
  )
}

/** Reads a name followed by an optional count and an optional host, in either order. */
function inWords(line: string): ParsedGuest {
  const outer = withoutMark(line)
  const { rest, host } = withoutHost(outer.rest)
  const inner = outer.count === undefined ? withoutMark(rest) : { ...outer, rest }
  const [, bare, digits] = beforeBareNumber.exec(line) ?? []
  const isBare = bare !== undefined && inner.count === undefined && !isPlainlyHost(bare)
  const {
    rest: text,
    count = 1,
    isTotal,
  } = isBare ? { rest: bare, count: Number(digits), isTotal: true } : inner
  const name = unquoted(text)
  const reading = doubtAbout(text) ?? checked({ name, count, host })
  if ('problem' in reading) return reading
  const [unread] = noSurname.exec(name) ?? []
  if (unread) return { problem: 'host', unread }
  // Two people with the same surname, such as `Kim Daly Ann Daly`.
  if (/^\S+ (\S+) \S+ \1$/.test(name)) return { problem: 'pair' }
  if (isSeveral(name) && !isTotal) return { problem: 'count' }
  return isSentence(name) ? { problem: 'unclear' } : reading
}

/** Reads a line with no headings above it, if it has one of the formats listed in the manual. */
export function readShape(typed: string): ParsedGuest {
  const line = typed.replace(/^\s*([-•*]|\d+[.)])\s+|^\s+|[\s,;]+$/g, '').replace(/[ \u00a0]+/g, ' ')
  const separator = separatorOf(line)
  const cells = cellsOf(line, separator)
  const counts = cells.map((cell, at) => (at > 0 ? countIn(unquoted(cell)) : undefined))
  const at = counts.findIndex(count => count !== undefined)
  return remarkIn(line) ?? (at < 0 ? inWords(line) : inCells(cells, at, counts[at] ?? 0, separator))
}
