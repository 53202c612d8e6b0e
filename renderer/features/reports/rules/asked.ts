import { type ReportFilter, reportFilter } from '#shared/reports/contract'
import { daysOf, type NamedPeriod, namedPeriods, type ReportPeriod } from './days'

/** The filter fields that appear in the address under their own names. */
const parts = [
  ...(['productionId', 'eventId', 'eventType', 'currency', 'seller', 'terminalId', 'method'] as const),
  ...(['ticket', 'priceKey', 'weekday', 'hour', 'extra'] as const),
  ...(['zone', 'priceName', 'playsOn', 'seat'] as const),
]
type ReportFilterKey = (typeof parts)[number]

export const rowKinds = ['productions', 'dates'] as const

/** The parameters of a reports page, as its address holds them. */
export interface ReportSelection extends Pick<ReportFilter, ReportFilterKey> {
  /** Absent: the page's default period. */
  period?: ReportPeriod
  /** The event to compare with. Empty: none. Absent: the last similar event. */
  against?: string
  /** Absent: productions, or the dates of the one that is chosen. */
  rows?: (typeof rowKinds)[number]
}

/** Parses the query string. Invalid values are dropped, so that an old or mistyped link still opens. */
export function readAsked(search: string): ReportSelection {
  const params = new URLSearchParams(search)
  const one = <N extends keyof typeof reportFilter.shape>(name: N): ReportFilter[N] | undefined => {
    const value = reportFilter.shape[name].safeParse(params.get(name) || undefined)
    return value.success ? (value.data as ReportFilter[N]) : undefined
  }
  const [from, until] = [one('from'), one('until')].sort()
  const named = namedPeriods.find(name => name === params.get('period'))
  const period: ReportPeriod | undefined = from && until ? { from, until } : named
  const narrowed = parts.map(name => [name, one(name)] as const).filter(([, value]) => value !== undefined)
  const against = params.get('against')
  const rows = rowKinds.find(kind => kind === params.get('rows'))
  return {
    ...(rows && { rows }),
    ...(period && { period }),
    ...(Object.fromEntries(narrowed) as Pick<ReportFilter, ReportFilterKey>),
    ...(against !== null && { against }),
  }
}

/** The address of a page with these parameters; the inverse of `readAsked`. */
export function addressOf(path: string, { period, ...others }: ReportSelection): string {
  const told = typeof period === 'object' ? period : period && { period }
  const all = Object.entries({ ...told, ...others }).map(([name, value]) => [name, String(value)])
  const params = new URLSearchParams(all)
  return params.size === 0 ? path : `${path}?${params}`
}

/** Converts the parameters into the filter that the terminal takes. */
export function filterOf(asked: ReportSelection, otherwise: NamedPeriod, today: string): ReportFilter {
  const { period = otherwise, against: _against, rows: _rows, ...others } = asked
  return { ...daysOf(period, today), ...others }
}

/**
 * The filter that the next view takes over. What only one view heeds stays behind.
 * @param setAside the filter that this view began without; it returns, unless the view was given its own
 */
export function carriedOn(asked: ReportSelection, setAside: ReportSelection = {}): ReportSelection {
  const { period } = setAside
  const whole = Object.keys(asked).length > 0 ? { ...(period && { period }), ...asked } : setAside
  const { against: _against, rows: _rows, extra: _extra, ...carried } = whole
  return carried
}

/** Only the days and the currency. */
export const ofWholeVenue = ({ period, currency }: ReportSelection): ReportSelection => ({
  ...(period && { period }),
  ...(currency && { currency }),
})
