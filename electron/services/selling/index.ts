import { join } from 'node:path'
import { keptIn } from '../../cluster/data-folder'
import { capability, type Terminal } from '../../terminal/capability'
import { afterErasures } from '../customers'
import type { Drawers } from '../drawers'
import type { Orders } from '../orders'
import { holdLimits, type SettingsService } from '../settings'
import { journalName } from './journal'
import { keepLostSales } from './journal/lost-sales'
import { sellingRoutes } from './routes'
import { createSelling, type SellingService } from './service'
import { keepTime } from './time/expiry'

export { giftsSpent } from './changes/gifts'
export { placeOf } from './changes/refunds'
export { merged } from './changes/step-plan'
export type { CollectionTender } from './changes/tenders'
export { discountsOf, type UsableVoucher, usableVouchers } from './changes/vouchers'
export type { DoneStep } from './done-step'
export { doneIn, journalName } from './journal'
export { numbersIn } from './journal/journal-memory'
export { listLost } from './journal/lost-sales'
export { lostOrder, lostStep, placesNamed } from './journal/missing-sales'
export { keepingTxn, keptFor } from './lost-places'
export { seatedParts } from './places/best'
export { choose } from './places/choose'
export { joinShift, posted, takenAt } from './posting'
export { actionOf, type Making, numbered, saleDetail } from './sales/order-transactions'
export type { SellingService } from './service'
export type { Approved, OnHostedDone, Unattended } from './unattended'
export { dueAt, typesFor } from './waiting/due'
export { bypassAt, isHere, waitingListAt } from './waiting/line'

type SellingDependencies = {
  settings: SettingsService
  orders: Orders
  drawers: Drawers
  /** Overrides the venue's setting for how long a basket holds its places. */
  holdTtlMs?: number
}

export const sellingCapability = capability({
  alsoIn: ['training', 'hosted'],
  async start(terminal: Terminal & SellingDependencies) {
    const selling = await createSelling({
      ...terminal,
      dataDir: terminal.ownDir,
      isCounted: terminal.drawers.isCounted,
      holdTtlMs: () => terminal.holdTtlMs ?? holdLimits(terminal.replica).holdTtlMs,
    })
    return { selling: terminal.running.add(selling) }
  },
  recover: ({ selling }) => selling.recover(),
  routes: sellingRoutes,
})

/** Releases expired blocks and reservations. Only one terminal per process does this. */
export const expiryCapability = capability({
  alsoIn: ['training'],
  start: (terminal: Terminal & { selling: SellingService }) => ({ expiry: keepTime(terminal) }),
  backgroundJobs: ({ expiry }) => [expiry],
})

/** A training cluster is never restored, so it cannot lose sales. */
export const lostSalesCapability = capability({
  alsoIn: ['hosted'],
  start: (_: Terminal & { selling: SellingService }) => ({}),
  backgroundJobs: terminal => [
    keepLostSales({
      ...terminal,
      journalPath: join(terminal.ownDir, journalName),
      seen: keptIn(terminal.ownDir).clusterSeen,
    }),
    afterErasures(terminal, keptIn(terminal.ownDir).erasedFrom('sales'), terminal.selling.forgetErased),
  ],
})
