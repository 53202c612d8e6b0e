import type { ComponentType } from 'react'
import { useExchange } from '../../../till/page-till'
import { loadedLater } from '../../../ui/loaded-later'

/*
 * The exchange components. Most customers need no exchange, so they load after the counter, but long before a cashier
 * can return from an order's page with tickets to exchange.
 */

type Screens = typeof import('./screens')
const load = () => import('./screens')

/** Long enough for the counter to load first. */
const loadAfterMs = 1_500
setTimeout(() => void load(), loadAfterMs)

const part = <Props extends object>(choose: (screens: Screens) => ComponentType<Props>) =>
  loadedLater(() => load().then(choose))

export const ExchangeTender = part(screens => screens.ExchangeTender)
export const ExchangeSums = part(screens => screens.ExchangeSums)
export const ExchangeChecking = part(screens => screens.ExchangeChecking)
export const ExchangedStrip = part(screens => screens.ExchangedStrip)
export const NoneTakenYet = part(screens => screens.NoneTakenYet)
export const ReturningLines = part(screens => screens.ReturningLines)
const Strip = part(screens => screens.ExchangeStrip)

/** The banner above the counter during an exchange. */
export function ExchangeStrip() {
  return useExchange(({ exchange }) => exchange !== undefined) && <Strip />
}
