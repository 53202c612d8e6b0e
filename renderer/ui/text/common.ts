import type { Role } from '#shared/domain/roles'

/**
 * The English strings that several screens share; a screen's own are in the `text.ts` beside it. Sentences with figures
 * are functions, so that each language can choose its word order.
 */
export const commonText = {
  product: 'TickETCD',
  productTail: 'Box Office',
  roles: { customer: 'Customer', cashier: 'Cashier', manager: 'Manager', admin: 'Admin' } satisfies Record<
    Role,
    string
  >,
  placesLeft: (left: number) => (left === 0 ? 'Sold out' : `${count(left)} left`),
  loading: 'Loading',
  close: 'Close',
  calendar: 'Calendar',
  dateExample: '26 Dec 19:00',
  clockOf: (city: string) => `${city} time`,
  noDate: 'This is no date and time. Type it like 26 Dec 19:00.',
  skippedTime: 'This time does not exist: the clocks go forward. Choose one an hour later.',
}

/** `1310` as `1,310`. */
export function count(value: number): string {
  return counts.format(value)
}

const plurals = new Intl.PluralRules('en')

/** A number with its noun: `1 ticket`, `1,200 tickets`. */
export function counted(value: number, one: string, other = `${one}s`): string {
  return `${count(value)} ${isOne(value) ? one : other}`
}

/** Whether the language uses its singular for this number. */
export const isOne = (value: number): boolean => plurals.select(value) === 'one'

const counts = new Intl.NumberFormat('en-GB')
