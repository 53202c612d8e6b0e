import { instantAt, isTimeZone } from '../../base/local-time'

export type DateOrder = 'day-first' | 'month-first'

/** Words that merely start like a month or weekday, such as `Marley` or `Freight`, do not match. */
const months = [
  'jan(uary?)?|jän(ner)?',
  'feb(r|ruary?)?',
  'mar(ch|z)?|märz?|maerz|mrz',
  'apr(il)?',
  'may|mai',
  'jun[ei]?',
  'jul[yi]?',
  'aug(ust)?',
  'sep(t|tember)?',
  'o[ck]t(ober)?',
  'nov(ember)?',
  'de[cz](ember)?',
].map(names => new RegExp(`^(${names})(?!\\p{L})`, 'u'))
const weekdayWord =
  '(?:mo(?:n(?:day|tag)?)?|tu(?:es?|esday)?|we(?:ds?|dnesday)?|th(?:u|urs?|ursday)?|fr(?:i|iday|eitag)?|sa(?:t|turday|mstag)?|sun?(?:day)?|di(?:enstag)?|mi(?:ttwoch)?|do(?:nnerstag)?|so(?:nntag|nnabend)?)'
const weekday = new RegExp(`^(?=(..))${weekdayWord}\\.?,?\\s+`)
const two = (n: number | string) => String(n).padStart(2, '0')

/** Normalises a time such as `19:30:00`, `7.30pm`, `7 PM` or `19.30 Uhr` to the form `19:30`. */
export function timeIn(text: string): string | undefined {
  if (/^(12 ?)?noon$/i.test(text)) return '12:00'
  const [, hours, minutes, half] =
    /^(\d\d?)(?:[:.h](\d\d)(?::\d\d(?:\.\d+)?)?)? ?(?:([ap])(?:\.?m\.?)?|uhr|h)?$/.exec(text.toLowerCase()) ??
    []
  // `12A` is a film certificate, not a time.
  if (hours === undefined || /^\d+[ap]?$/i.test(text) || (half && (Number(hours) > 12 || Number(hours) < 1)))
    return undefined
  const hour = half ? (Number(hours) % 12) + (half === 'p' ? 12 : 0) : Number(hours)
  return hour < 24 && Number(minutes ?? 0) < 60 ? `${two(hour)}:${minutes ?? '00'}` : undefined
}

/** Splits off the parts after the date: the time, and an offset or time zone name. */
function partsOf(cell: string) {
  const [, rest = '', offset, zone] =
    /^(.*?)(?:(?<=:\d\d(?:\.\d+)?) ?(Z|UTC|[+-]\d\d:?\d\d))?(?:\[(.+)\])?$/s.exec(cell) ?? []
  const [, day = rest, time] =
    /^(.*?\d{2})(?:T|,? (?:at |um |[-–@] )?)(\d\d?(?:[:.h]\d\d\S*)?(?: ?(?:[ap]\.?m\.?|uhr))?)$/i.exec(
      rest,
    ) ?? []
  const isTime = time !== undefined && !/^\d+$/.test(time)
  return {
    day: (isTime ? day : rest).toLowerCase().replace(weekday, ''),
    time: isTime ? time : undefined,
    offset,
    zone,
  }
}

/** The date in a cell, such as `2027-03-05`. In dates written with dots, the day always comes first. */
export function dayIn(cell: string, order: DateOrder): string | undefined {
  const { day } = partsOf(cell)
  const [, a = '', mark, b = '', c = ''] =
    /^(\d{1,4})([./-]) ?(\d\d?)\2 ?(\d{1,4})$/.exec(day) ?? /^(20\d\d)()(\d\d)(\d\d)$/.exec(day) ?? []
  if (a.length === 4) return checked(a, b, c)
  if (a) return mark === '.' || order === 'day-first' ? checked(c, b, a) : checked(c, a, b)
  const [, before, name = '', after, year = ''] =
    /^(?:(\d\d?)(?:st|nd|rd|th|\.)?[ -]?)?(\p{L}{3,9})\.?[ -]?(?:(\d\d?)(?:st|nd|rd|th)?,? )?,? ?(\d{2}|\d{4})$/u.exec(
      day,
    ) ?? []
  // In `9 Feb 16 2027`, one of the two numbers is not part of the date.
  if (before && after) return undefined
  return checked(year, months.findIndex(month => month.test(name)) + 1, before ?? after ?? '')
}

/** Adds `year` to a cell such as `Fri 15 Jan 19:30` or `15/01`. Undefined if the cell has a year or is not a date. */
export function withYear(cell: string, year: number): string | undefined {
  const [, day, mark = ' ', time = ''] =
    /^((?:\p{L}+\.?,? )?(?:\d\d?(?:st|nd|rd|th|\.)?[ -]\p{L}{3,9}\.?|\p{L}{3,9}\.? \d\d?(?:st|nd|rd|th)?|\d\d?(\/)\d\d?|\d\d?\.\d\d?\.))(,? (?:at |[-–@] )?\d\d?(?:[:.]\d\d.*| ?[ap]m))?$/iu.exec(
      cell,
    ) ?? []
  return day && `${day}${/\d\.$/.test(day) ? '' : mark}${year}${time}`
}

/** Whether a cell is a date in either day/month order, with or without a year and a time. */
export const isDate = (cell: string): boolean =>
  (['day-first', 'month-first'] as const).some(order => dayIn(withYear(cell, 2028) ?? cell, order))

/** Matches `31 March`, and `Mar 31`, which could also mean March 2031. */
export const isNamedDay = (cell: string): boolean =>
  /\p{L}/u.test(cell) && withYear(cell, 2028) !== undefined && isDate(cell)

/** The first two letters of each weekday in English and German (Sunday = 0). */
const weekdayNames = ['su so', 'mo', 'tu di', 'we mi', 'th do', 'fr', 'sa']

/** The weekday numbers for `Fri` or `Tue-Sat`. Any other text gives -1. */
export function weekdaysIn(text: string): number[] {
  const [first = -1, last = first] = text.split(/ ?[-–] ?| to /).map(day => {
    const [, said = '?'] = /^(\p{L}{2})\p{L}*\.?$/u.exec(day.toLowerCase()) ?? []
    return weekdayNames.findIndex(weekdayName => weekdayName.includes(said))
  })
  return first < 0 || last < 0
    ? [-1]
    : Array.from({ length: ((last - first + 7) % 7) + 1 }, (_, n) => (first + n) % 7)
}

const weekdayAlone = new RegExp(`^${weekdayWord}s?\\.?$`, 'i')

export const isWeekday = (cell: string): boolean => weekdayAlone.test(cell)

export const isMonth = (cell: string): boolean =>
  /^\p{L}+\.?( \d{4})?$/u.test(cell) && months.some(month => month.test(cell.toLowerCase()))

/** False if the cell names a weekday that does not match its date. */
export function fitsWeekday(cell: string, order: DateOrder): boolean {
  const [, said] = weekday.exec(cell.toLowerCase()) ?? []
  // `Sonnabend` means Saturday.
  return (
    !said ||
    /^sonna/i.test(cell) ||
    Boolean(weekdayNames[new Date(`${dayIn(cell, order)}T12:00Z`).getUTCDay()]?.includes(said))
  )
}

/** The last day of a month, such as `12/27`, `2027-12` or `Dec 2027`. */
export function lastDayOf(cell: string): string | undefined {
  const [, month = '', year = ''] =
    /^(\d\d?|\p{L}{3,9})\.?[ /.-](?:20)?(\d\d)$/u.exec(
      cell.toLowerCase().replace(/^(\d{4})-(\d\d)$/, '$2/$1'),
    ) ?? []
  // A cell that ends in a dot and two digits is a date without a year.
  if (/^\d+\.\d\d$/.test(cell)) return undefined
  const n = Number(month) || months.findIndex(pattern => pattern.test(month)) + 1
  return ['31', '30', '29', '28'].map(day => checked(year, n, day)).find(Boolean)
}

const period = /^(?:valid )?(?:for )?(\d{1,2}) ?(?:(y(?:ea)?rs?|jahre?)|m(?:on)?ths?|monate?)$/i

/** Matches a period such as `12 months`. */
export const isPeriod = (cell: string): boolean => period.test(cell)

/** The end date of a period that starts on `day`, clamped to the last day of a shorter month. */
export function endOfPeriod(cell: string, day: string): string | undefined {
  const [, count, years] = period.exec(cell) ?? []
  const [year = 0, month = 0, date = 0] = day.split('-').map(Number)
  const later = month - 1 + Number(count) * (years ? 12 : 1)
  return [0, 1, 2, 3]
    .map(less => checked(String(year + Math.floor(later / 12)), (later % 12) + 1, String(date - less)))
    .find(Boolean)
}

function checked(year: string, month: number | string, day: string): string | undefined {
  const text = `${year.length === 2 ? `20${year}` : year}-${two(month)}-${two(day)}`
  return /^\d{4}-/.test(text) && new Date(`${text}T00:00Z`).toJSON()?.startsWith(text) ? text : undefined
}

/**
 * The day/month orders that fit these cells. `doubtful` lists the ambiguous cells.
 * @param isYearless read `04/05` as a day and month rather than a month and year
 */
export function ordersIn(cells: readonly string[], isYearless = false) {
  const shown = new Set<DateOrder>()
  const doubtful: string[] = []
  for (const cell of new Set(cells.filter(cell => /\d\/\d|\d-\d\d?-\d/.test(cell) && !/^\d{4}/.test(cell)))) {
    const whole = (isYearless && withYear(cell, 2028)) || cell
    const orders = ['day-first', 'month-first'] as const
    // A weekday next to a full date may fit only one of the orders.
    const fitting = whole === cell ? orders.filter(order => fitsWeekday(cell, order)) : []
    const [one, other] = orders.map(
      order => (fitting.length !== 1 || fitting[0] === order) && dayIn(whole, order),
    )
    if (one && other && one !== other) doubtful.push(cell)
    else if (Boolean(one) !== Boolean(other)) shown.add(one ? 'day-first' : 'month-first')
  }
  return { shown: [...shown], doubtful }
}

/**
 * The instant in a cell, as an ISO string.
 * @param usualTime the default for a cell with only a date, such as `00:00`
 */
export function instantIn(
  cell: string,
  order: DateOrder,
  timeZone: string,
  usualTime?: string,
): string | undefined {
  const { time: written, offset, zone = timeZone } = partsOf(cell)
  const [day, time] = [dayIn(cell, order), written === undefined ? usualTime : timeIn(written)]
  if (!day || !time || (zone !== timeZone && !isTimeZone(zone))) return undefined
  const fixed = offset?.replace('UTC', 'Z').replace(/(\d\d):?(\d\d)/, '$1:$2')
  const ms = fixed ? Date.parse(`${day}T${time}${fixed}`) : instantAt(`${day}T${time}`, zone)
  return ms === undefined ? undefined : (new Date(ms).toJSON() ?? undefined)
}

/** A spreadsheet writes a date without a time as midnight. */
export const hasTime = (cell: string): boolean => {
  const { time, offset } = partsOf(cell)
  return time !== undefined && (offset !== undefined || timeIn(time) !== '00:00')
}
