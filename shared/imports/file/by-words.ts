import type { ImportKind } from '../entries'
import { flagIn, minorIn } from './cells'
import { type ColumnMapping, type ColumnSamples, isDay, isSum, samplesOf, wordsIn } from './column-looks'
import { isDate, isMonth, isPeriod, isWeekday, lastDayOf } from './dates'
import { dateParts, type ImportField, paymentParts } from './fields'
import { isPlainWay, stateIn } from './tickets/state'

/* No list of headings can be complete, so unmatched fields are detected from the words in a heading and the cells below it. */

interface Sign<K extends ImportKind> {
  field: ImportField<K>
  /** Look for the field only if none of these fields has a column. Defaults to the field itself. */
  unless?: ImportField<K>[]
  /** Look for the field only if this other field is present. */
  beside?: ImportField<K>
  /** The `beside` field must be in an adjacent column. */
  isAdjacent?: true
  has: RegExp
  hasNot?: RegExp
  /** Most cells in the column must pass this test. */
  fits(cell: string): unknown
}

const isPrice = (cell: string) => isSum(cell) || (!/\d/.test(cell) && minorIn(cell, 'EUR') === 0)
const isName = (cell: string) => /^\p{L}[\p{L}'’.,&/() -]+$/u.test(cell) && !flagIn(cell)
const isCode = (cell: string) => /^\S*\d\S*$/.test(cell) && !isDay(cell) && !/[.,]\d\d$/.test(cell)
/** Under `Card` or `Cheque`, four or more digits are a card or cheque number. */
const isPayment = (cell: string) => isSum(cell) && !/\d{4}/.test(cell)
const isCount = (cell: string) => /^\d{1,3}$/.test(cell)
const isShort = (cell: string) => cell.length <= 30
const isNumber = (cell: string) => /^[\d\s()+/-]{7,}$/.test(cell) && !isDay(cell)
const isAnswer = (cell: string) => /^(yes|no)$/.test(flagIn(cell) ?? '')

const number = '(ref|reference|number|no|nr|id|code|serial)'
const besidePrice =
  /\b(vat|tax|commission|net|fees?|levy|donation|discount|refund\w*|due|deposit|balance|order|booking|season|package|subscription|code|band|no|number|id|adult|child|conc\w*)\b/
const agrees = '(ok|happy|consents?|permission|opt(ed)? in|agreed?|allow(ed)?|wants?|marketing|receives?)'
const refuses =
  /\b(no|not|don t|dont|out|stop|withdr\w+|revoked|expir\w+|ends?|until|bounced?|sms|text|third|3rd|partners?)\b/
const consent = (way: string) => ({
  has: new RegExp(`^(?=.*\\b${agrees}\\b).*\\b(${way})\\b`),
  hasNot: refuses,
  fits: isAnswer,
})
const phone = { has: /\b(tel|(tele)?phone|mobile?|cell)\b/, hasNot: /\bfax\b/, fits: isNumber }

const datePart: Sign<'events'> & Sign<'tickets'> = {
  field: 'start',
  unless: [],
  beside: 'start',
  isAdjacent: true,
  has: dateParts,
  fits: cell => isWeekday(cell) || isMonth(cell),
}

/** A column gets the first field that matches. */
const signs: { [K in ImportKind]: Sign<K>[] } = {
  customers: [
    {
      field: 'presenters',
      has: /\b(share|sharing)\b|^(third|3rd) part(y|ies)$/,
      hasNot: /\b(no|not|don t|dont|out)\b/,
      fits: isAnswer,
    },
    { field: 'newsletter', ...consent('e ?mail\\w*|e ?news\\w*|news\\w*') },
    { field: 'post', ...consent('post\\w*|(?<!e )mail|brochures?|letters?') },
    { field: 'telephone', ...consent('(tele)?phoned?|call(s|ed)?') },
    {
      field: 'newsletterAt',
      beside: 'newsletter',
      has: /\b(consent|gdpr|opt(ed)? in|permission|asked|signed up)\b/,
      hasNot: refuses,
      fits: isDay,
    },
    {
      field: 'newsletterSource',
      beside: 'newsletter',
      has: /^how (asked|obtained|given)$|\b(consent|gdpr)\b.*\b(source|how|via|method)\b/,
      fits: isShort,
    },
    { field: 'phone', unless: [], ...phone },
  ],
  events: [
    datePart,
    { field: 'end', has: /^(closes|closing|ends|last day)$/, fits: isDate },
    {
      field: 'weekdays',
      has: /^(days|plays|nights)$/,
      fits: cell => /^(not )?(mon|tue|wed|thu|fri|sat|sun)/i.test(cell) && !/\d/.test(cell),
    },
    {
      field: 'name',
      unless: ['name', 'production'],
      has: /^what( s on)?$|^(play|film|act|concert)\b/,
      fits: isName,
    },
    { field: 'location', has: /^where$|\b(venue|hall|room|stage)\b/, fits: isName },
    {
      field: 'partPrice',
      unless: [],
      has: /^(price )?(\w+ )?(stalls|circle|balcony|gallery|box(es)?|standing|premium|parkett|rang|loge|balkon|(band|zone|kategorie|pk) ?\w{1,2})( adults?| full| standard)?( price)?$/,
      fits: cell =>
        isPrice(cell) || /^(closed|shut|not (used|open|on sale)|none|tb[ac]|geschlossen)$/i.test(cell),
    },
    {
      field: 'otherPrice',
      unless: [],
      has: /\b(conc\w*|child\w*|schools?|students?|seniors?|friends?|members?|unwaged)\b/,
      hasNot: /\b(no|number|seats|sold|discount|off|family|group|age)\b/,
      fits: isPrice,
    },
    {
      field: 'price',
      has: /^how much$|\b(price|admission)\b/,
      hasNot: /\b(family|group|code|band|net|cost|min\w*|max\w*|lowest|top|matinee|evening)\b/,
      fits: isPrice,
    },
  ],
  tickets: [
    datePart,
    {
      field: 'people',
      unless: [],
      has: /^((no|number) (of )?)?(adults?|child\w*|kids?|conc\w*|seniors?|students?|oaps?)( tickets?)?( at)?( \d+)+$/,
      fits: isCount,
    },
    {
      field: 'people',
      unless: [],
      beside: 'people',
      has: /^((no|number) (of )?)?(adults?|child\w*|full( price)?|standard|(under|over) \d+s?|u ?\d+s?|infants?|bab(y|ies)|carers?|companions?|famil(y|ies)|oaps?|members|friends|teachers?|pupils?)( tickets?)?( at)?( \d+)*$/,
      fits: isCount,
    },
    { field: 'quantity', has: /^net (sold|qty|quantity|tickets)$/, fits: isCount },
    {
      field: 'quantity',
      unless: ['quantity', 'people'],
      has: /^((qty|quantity|no|number|seats|places) )?(sold|booked|ordered)$|^(people|persons|guests|places)$/,
      fits: isCount,
    },
    { field: 'seat', unless: [], has: /^seat \d$/, fits: isShort },
    { field: 'isPaid', has: /^(fully paid|paid (in full|up|yet)|payment received|settled)$/, fits: isAnswer },
    {
      field: 'isPaid',
      has: /^(balance|rest) (paid|received)( on| date)?$/,
      fits: cell => isDay(cell) || (isAnswer(cell) && !isSum(cell)),
    },
    { field: 'paidSum', unless: [], has: paymentParts, hasNot: /^deposit|gift|voucher/, fits: isPayment },
    {
      field: 'paidSum',
      unless: [],
      beside: 'paidSum',
      has: paymentParts,
      hasNot: /^deposit/,
      fits: isPayment,
    },
    {
      field: 'barcode',
      has: new RegExp(`\\b(bar ?code|qr)\\b|\\bticket ${number}$`),
      hasNot: /\b(type|price)\b/,
      fits: cell => isCode(cell) && cell.length > 2,
    },
    {
      field: 'order',
      has: new RegExp(
        `\\b(order|booking|sale|invoice|receipt|transaction|reservation) ${number}$|^transaction$`,
      ),
      fits: isCode,
    },
    {
      field: 'status',
      has: /\b(status|state)$/,
      hasNot: /\b(event|performance|delivery|print|customer|member\w*)\b/,
      fits: stateIn,
    },
    { field: 'paidBy', has: /\b(method|tender|payment|how paid)\b/, fits: isPlainWay },
    { field: 'start', has: /^(night|day)$|\b(performance|show) (night|day)\b/, fits: isDate },
    { field: 'soldAt', has: /\b(confirmed|booked|sold|ordered|purchased?|bought|sale)\b/, fits: isDay },
    {
      field: 'area',
      has: /\b(block|section|area|tier|level)$/,
      hasNot: /\b(price|member\w*|post\w*)\b/,
      fits: isShort,
    },
    { field: 'row', has: /\brow (letter|name|label)$/, fits: isShort },
    {
      field: 'seat',
      has: /\bseats? (allocated|booked|given|ref)$|\b(allocated|booked) seats?$/,
      fits: cell => /\p{L} ?\d/u.test(cell),
    },
    {
      field: 'price',
      has: /^(ticket )?(price|cost) (inc|incl|including|inkl|with) (vat|tax)$/,
      fits: isPrice,
    },
    { field: 'price', has: /\b(price|cost|charged)\b|^each$/, hasNot: besidePrice, fits: isPrice },
    {
      field: 'total',
      unless: ['price', 'total', 'paidSum'],
      has: /\b(total|amount|sum|value|paid)\b/,
      hasNot: besidePrice,
      fits: isPrice,
    },
    {
      field: 'name',
      unless: ['name', 'lastName', 'firstName'],
      has: /^(client|owner|who|party|booked (by|for)|sold to|bought by)$|\b(client|party|owner|holder|booking|account|pat) name$/,
      fits: isName,
    },
    { field: 'phone', ...phone },
  ],
  'gift-cards': [
    {
      field: 'code',
      has: new RegExp(
        `^(gift )?(token|voucher|card|giftcard|certificate|credit note)( ${number})?$|^ref(erence)?$`,
      ),
      fits: isCode,
    },
    {
      field: 'balance',
      has: /\b(balance|left|remaining|to spend|unspent|unused|outstanding)\b|^credit$/,
      hasNot: /\b(initial|original|start\w*|opening|before|uses|days|months)\b/,
      fits: isPrice,
    },
    { field: 'value', has: /\b(worth|load(ed)?)\b/, fits: isPrice },
    {
      field: 'until',
      has: /\b(expir\w*|until|till|use by|valid(ity)?)\b/,
      hasNot: /\bfrom\b/,
      fits: cell => isDate(cell) || lastDayOf(cell) || isPeriod(cell),
    },
  ],
  vouchers: [],
}

/**
 * Assigns fields to unmatched columns, based on their headings and cells. Mutates `match`.
 * @param named returns a heading's default field. If that field was removed from a column, it is not assigned again
 */
export function matchByWords(
  table: ColumnSamples,
  kind: ImportKind,
  match: ColumnMapping,
  named: (heading: string) => ImportField | undefined,
): void {
  for (const { field, unless = [field], beside, isAdjacent, has, hasNot, fits } of signs[
    kind
  ] as Sign<ImportKind>[])
    for (const [n, heading] of table.headings.entries()) {
      if (match[n] || unless.some(field => match.includes(field)) || (beside && !match.includes(beside)))
        continue
      if (isAdjacent && match[n - 1] !== beside && match[n + 1] !== beside) continue
      const words = wordsIn(heading)
      const samples =
        has.test(words) && !hasNot?.test(words) && named(heading) !== field ? samplesOf(table, n) : []
      if (samples.filter(cell => fits(cell)).length > 0.6 * samples.length) match[n] = field
    }
}
