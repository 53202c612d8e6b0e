import type { ComponentType } from 'react'
import { useExchange } from '../../../till/page-till'
import { loadedLater } from '../../../ui/loaded-later'

/*
 * What the screen shows of an exchange. Most customers have none: it is loaded behind the counter, and is there long before
 * somebody comes back from an order's page with tickets to exchange.
 */

type Screens = typeof import('./screens')
const load = () => import('./screens')

/** By then the counter itself is there, in milliseconds. */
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

/** Over the counter, while tickets are exchanged at it. */
export function ExchangeStrip() {
  return useExchange(({ exchange }) => exchange !== undefined) && <Strip />
}
