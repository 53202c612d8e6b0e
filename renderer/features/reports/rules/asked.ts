import { type CustomerFilter, customerFilter } from '#shared/reports/audience'
import { type ReportFilter, reportFilter } from '#shared/reports/contract'
import { daysOf, type NamedPeriod, namedPeriods, type ReportPeriod } from './days'

/** The filter fields that appear in the URL under their own names. */
const parts = [
  ...(['productionId', 'eventId', 'eventType', 'currency', 'seller', 'terminalId', 'method'] as const),
  ...(['ticket', 'priceKey', 'weekday', 'hour', 'extra', 'channel'] as const),
  ...(['zone', 'priceName', 'playsOn', 'seat'] as const),
]
type ReportFilterKey = (typeof parts)[number]

export const rowKinds = ['productions', 'dates'] as const

/** The parameters of a report page, as stored in its URL. */
export interface ReportSelection extends Pick<ReportFilter, ReportFilterKey> {
  /** If omitted, the page's default period is used. */
  period?: ReportPeriod
  /** The production to compare with. An empty string means no comparison, and undefined means the most similar one. */
  against?: string
  /** Defaults to productions, or to dates if a production is selected. */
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

/** The URL of a page with these parameters; the inverse of `readAsked`. */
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
 * The filter to carry over to the next view. View-specific parameters are dropped.
 * @param setAside the filter that was set aside when this view opened. It is restored unless a new filter was set in this
 * view.
 */
export function carriedOn(asked: ReportSelection, setAside: ReportSelection = {}): ReportSelection {
  const { period } = setAside
  const whole = Object.keys(asked).length > 0 ? { ...(period && { period }), ...asked } : setAside
  const { against: _against, rows: _rows, extra: _extra, ...carried } = whole
  return carried
}

/** Keeps only the period and the currency. */
export const ofWholeVenue = ({ period, currency }: ReportSelection): ReportSelection => ({
  ...(period && { period }),
  ...(currency && { currency }),
})

/** The URL of a customer list. Other reports ignore the list's conditions, which are dropped when the view changes. */
export function listAddress(path: string, asked: ReportSelection, who: CustomerFilter): string {
  const conditions = Object.entries(who).filter(([, value]) => value !== undefined)
  return addressOf(path, { ...asked, ...Object.fromEntries(conditions) })
}

/** Parses the conditions from a query string. Like `readAsked`, it drops invalid ones. */
export function conditionsIn(search: string): CustomerFilter {
  const given = [...new URLSearchParams(search)].filter(([, value]) => value !== '')
  return Object.assign({}, ...given.map(([part, value]) => customerFilter.safeParse({ [part]: value }).data))
}
