import { isOrganisation } from '../customers/surname'

export const placesOfGuest = 20
export const longestName = 80

export interface ListedGuest {
  name: string
  count: number
  /** Who invited the guest; may be empty. */
  host: string
}

export interface GuestWarning {
  problem:
    | 'name'
    | 'count'
    | 'twice'
    | 'greeting'
    | 'remark'
    | 'heading'
    | 'section'
    | 'terms'
    | 'empty'
    | 'sum'
    | 'pair'
    | 'unclear'
    | 'columns'
    | 'host'
    | 'column'
    | 'number'
    | 'beyond'
    | 'answer'
  /** The words that caused the problem, if known. */
  unread?: string | undefined
}

export type ParsedGuest = ListedGuest | GuestWarning

export const separatorOf = (line: string): string => ['\t', ';'].find(one => line.includes(one)) ?? ','

/** A quoted cell may contain the separator, and keeps its quotation marks. */
export const cellsOf = (line: string, separator: string): string[] =>
  line.split(new RegExp(`${separator}(?=(?:[^"]*"[^"]*")*[^"]*$)`)).map(cell => cell.trim())

export const unquoted = (cell: string): string => cell.replace(/^"(.*)"$/, '$1').trim()

const numerals = ['one|ein|eine|eins|einem', 'two|zwei', 'three|drei', 'four|vier', 'five|fünf', 'six|sechs']
export const numeral = `\\d+|${numerals.join('|')}`
export const placesWord = 'tickets?|tix|comps?|seats?|places?|(?:frei)?karten?|platz|plätze'

/** @param word matches `numeral` */
export const numberOf = (word: string): number =>
  numerals.findIndex(words => words.split('|').includes(word.toLowerCase())) + 1 || Number(word)

const countCell = new RegExp(`^(?:[x×] ?)?(${numeral})(?: ?(?:[x×]|${placesWord}))?$`, 'i')

/** The count in a cell such as `2`, `two` or `2 tickets`. */
export function countIn(cell: string): number | undefined {
  const [, word] = countCell.exec(cell) ?? []
  return word ? numberOf(word) : undefined
}

export const yes = /^(yes|y|ja|j|x|✓|✔|true|ok|confirmed|accepted|attending|coming|zugesagt|zusage)$/i
export const no = /^(no|n|nein|none|false|[-–])$/i

const remarkWord =
  'wheelchair|rollstuhl\\w*|step.free|aisle|tb[acd]|maybe|unconfirmed|vielleicht|evtl|pay(?:s|ing)|to pay|(?:un)?paid|cancell?ed|not coming|declined|(?:be)?zahlt|abgesagt'
const remark = new RegExp(`(?<=[(,;\\t] *)(${remarkWord})\\b|\\b(${remarkWord})(?=\\W*$)`, 'i')

/** A remark appears at the start of a cell or bracket, or at the end of the text. It is neither a name nor a host. */
export function remarkIn(text: string): GuestWarning | undefined {
  const unread = remark.exec(text)?.[0]
  return unread ? { problem: 'remark', unread } : undefined
}

/** A suffix that distinguishes namesakes, and so is part of the name despite its comma or brackets. */
export const namesake = /(?: *\((?:senior|junior|[js]n?r|jun|sen)\.?\)|, *(?:[js]n?r\.?|jun\.|sen\.))$/i

/** Whether a name may refer to several people, in which case it needs a total number of places. */
export const isSeveral = (name: string): boolean =>
  /[&\d]|\b(two|three|four|five|six|zwei|drei|vier|fünf|sechs|famil(y|ie)|party)\b|^the \S+s$|\s(plus|and|with|und|mit)\s/i.test(
    name,
  )

const nameWords = /^(?=.*\p{L})(?:[\p{L}\p{M}\p{Cf} \u00a0\u3000.,'‘’`´&·・]|(?<=\S)[-‐‑–](?=\S))+$/u
const hostWords = /^[\p{L}\p{M}\p{Cf}\d\s.,'‘’`´&/!()–-]*$/u
const countOrSeat = new RegExp(
  `(^|[,(])\\s*(\\d+\\b|(${numeral})$)|\\b(x|of|for|für|plus|and|und|row|reihe|${placesWord}) ?\\d|\\d ?(x|guests?|people|${placesWord})\\b|^((row|reihe) \\w\\b|[a-z] ?\\d)`,
  'i',
)

/** A name has no digits, symbols or brackets, except that an organisation's name can end in a number (`Radio 1`). */
const fitsName = (name: string) => nameWords.test(name.replace(isOrganisation(name) ? / \d+$/ : namesake, ''))

/** A host's name can contain a number, as in `Channel 4`, but must not be a count, a seat or a yes/no answer. */
export const fitsHost = (host: string): boolean =>
  hostWords.test(host) && !countOrSeat.test(host) && !yes.test(host) && !no.test(host)

/** Returns the guest if every part is valid. */
export function checked(guest: ListedGuest): ParsedGuest {
  const { name, count, host } = guest
  if (name === '' || Math.max(name.length, host.length) > longestName) return { problem: 'name' }
  if (!fitsName(name)) return { problem: 'unclear' }
  if (!fitsHost(host)) return { problem: 'host', unread: host }
  if (count < 1 || count > placesOfGuest) return { problem: 'count' }
  return remarkIn(name) ?? remarkIn(host) ?? guest
}
