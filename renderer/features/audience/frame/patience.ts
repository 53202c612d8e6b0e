import type { KioskView } from '../state/address'
import type { KioskServiceState } from '../state/visit'

/** How long before the end the guest is asked whether they need more time. */
const askBeforeMs = 30_000
/** Who has their paper walks away, and the next guest is waiting. */
const afterPaperMs = 15_000
/** Whoever reads an order's code or number can ask for its tickets, so a shared screen shows them only briefly. */
const besideOrderMs = 40_000

export interface IdleStatus {
  isShared: boolean
  idleMs: number
  touchedAt: number | undefined
  /** When the basket ends, if there is one whose time can be extended. */
  deadlineAt: number | undefined
  /** A basket or a sign-in. */
  hasBegun: boolean
  view: KioskView['is']
  service: KioskServiceState['is'] | undefined
}

/** What ends next by itself, and when. Without `askAt`, nothing is lost by it. All times are of one clock. */
export type KioskTimeout = { of: 'visit' | 'basket'; at: number; askAt?: number }

export function nextEnding(status: IdleStatus): KioskTimeout | undefined {
  const { isShared, idleMs, touchedAt, deadlineAt, hasBegun, view, service } = status
  const ofBasket: KioskTimeout | undefined =
    deadlineAt === undefined || service
      ? undefined
      : { of: 'basket', at: deadlineAt, askAt: deadlineAt - askBeforeMs }
  // Nobody waits behind a guest's own telephone.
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
