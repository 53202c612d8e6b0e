import { type CustomerFilter, customerFilter } from '#shared/reports/audience'
import { addressOf, type ReportSelection } from '../rules/asked'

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
