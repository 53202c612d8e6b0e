import { useExchange } from '../../../sale/page-till'
import { loadedLater, Nothing } from '../../../ui/loaded-later'

/*
 * Loads the exchange components. Most customers need no exchange, so the components load after the counter. They are
 * ready long before a cashier can come back from an order's page with tickets to exchange.
 */

const load = () => import('./screens')

/** Long enough for the counter to load first. */
const loadAfterMs = 1_500
setTimeout(() => void load(), loadAfterMs)

export const ExchangeTender = loadedLater('ExchangeTender', load, Nothing)
export const ExchangeSums = loadedLater('ExchangeSums', load, Nothing)
export const ExchangeChecking = loadedLater('ExchangeChecking', load, Nothing)
export const ExchangedStrip = loadedLater('ExchangedStrip', load, Nothing)
export const StoppedStrip = loadedLater('StoppedStrip', load, Nothing)
export const NoneTakenYet = loadedLater('NoneTakenYet', load, Nothing)
export const ReturningLines = loadedLater('ReturningLines', load, Nothing)
const Strip = loadedLater('ExchangeStrip', load, Nothing)

/** The banner above the counter during an exchange. */
export function ExchangeStrip() {
  return useExchange(({ exchange }) => exchange !== undefined) && <Strip />
}
