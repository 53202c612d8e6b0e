import { capability, type Terminal } from '../../terminal/capability'
import { createOrders } from './service'

export { otherDatesOf } from './called-off'
export { followSteps } from './changed-lately'
export { collectCode, ensureCollectSecret, orderIdOfToken, orderToken } from './collect-code'
export {
  admittedBetween,
  cameOf,
  type Entered,
  readEarlierEntries,
  readEntries,
  strayCodeId,
  strayTicketId,
} from './entries'
export { asFirstPaid } from './first-paid'
export { currentGift, unspentCredit } from './gift-cards'
export { type EventParty, manualTicketOrderIds, orderIdsOf, orderIdsToRefund } from './of-event'
export { ordersWithOldCode } from './old-codes'
export { type OrderIndexEntry, shopsOf } from './order-index'
export { openBooks, orderEntries, type PastSale, saleEntries, type TillAuditChain } from './past-sales'
export {
  allOrders,
  isOfLaterRelease,
  type OrderRecord,
  orderIdIn,
  orderIn,
  orderKey,
  outcomeOf,
  readOrder,
  readOrders,
  requireEditable,
} from './read'
export type { Orders } from './service'
export { recordThatGave, trailEnds } from './trail'
export { derivedWrites, readyForStep, storesEntries, writeOrder, writeTombstone } from './write-order'

/** The contract's `orders` domain is served by the selling service, because that service changes orders. */
export const ordersCapability = capability({
  alsoIn: ['training', 'hosted'],
  start: (terminal: Terminal) => ({ orders: terminal.running.add(createOrders(terminal)) }),
})
