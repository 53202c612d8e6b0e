/** All exchange components, loaded as one chunk. */
export { ExchangeChecking, ExchangedStrip, StoppedStrip } from './exchange-end'
export { ExchangeStrip } from './exchange-strip'
export { ExchangeSums, ExchangeTender } from './exchange-tender'
export { NoneTakenYet, ReturningLines } from './returning-lines'
