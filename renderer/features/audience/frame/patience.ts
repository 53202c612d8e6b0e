import type { KioskView } from '../state/address'
import type { KioskServiceState } from '../state/visit'

/** How long before the timeout the customer is asked whether they need more time. */
const askBeforeMs = 30_000
/** Customers leave once they have their printout, and the next customer is waiting. */
const afterPaperMs = 15_000
/** Anyone who sees an order's code or number can claim its tickets, so a shared screen shows them only briefly. */
const besideOrderMs = 40_000

export interface IdleStatus {
  isShared: boolean
  idleMs: number
  touchedAt: number | undefined
  /** The basket's expiry time, if there is a basket that can be extended. */
  deadlineAt: number | undefined
  /** Whether the customer has a basket or is signed in. */
  hasBegun: boolean
  view: KioskView['is']
  service: KioskServiceState['is'] | undefined
}

/** The next timeout and when it occurs. `askAt` is omitted if the timeout would lose nothing. All times use the same clock. */
export type KioskTimeout = { of: 'visit' | 'basket'; at: number; askAt?: number }

export function nextEnding(status: IdleStatus): KioskTimeout | undefined {
  const { isShared, idleMs, touchedAt, deadlineAt, hasBegun, view, service } = status
  const ofBasket: KioskTimeout | undefined =
    deadlineAt === undefined || service
      ? undefined
      : { of: 'basket', at: deadlineAt, askAt: deadlineAt - askBeforeMs }
  // No one is queuing to use a customer's own phone, so only the basket expires.
  if (!isShared) return ofBasket
  if (service === 'working' || touchedAt === undefined) return undefined
  if (service === 'printed' || service === 'slip') return { of: 'visit', at: touchedAt + afterPaperMs }
  const showsOrder = service !== undefined || view === 'collect'
  const waitMs = showsOrder ? Math.min(idleMs, besideOrderMs) : idleMs
  const at = touchedAt + waitMs
  if (ofBasket && ofBasket.at < at) return ofBasket
  const asks = hasBegun || showsOrder || view === 'account' || view === 'sign-in' || view === 'code'
  return { of: 'visit', at, ...(asks && { askAt: at - Math.min(askBeforeMs, waitMs / 2) }) }
}
