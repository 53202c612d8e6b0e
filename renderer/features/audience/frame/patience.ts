import type { Service } from '../state/visit'

/** How long before the end the visitor is asked whether they need more time. */
const askBeforeMs = 30_000
/** Who has their tickets walks away, and the next visitor is waiting. */
const afterTicketsMs = 15_000

export interface Standing {
  isShared: boolean
  idleMs: number
  touchedAt: number | undefined
  /** When the basket ends, if there is one whose time can be extended. */
  deadlineAt: number | undefined
  /** A basket or a sign-in. */
  hasBegun: boolean
  /** A form or an order is on the screen. */
  isReading: boolean
  service: Service['is'] | undefined
}

/** What ends next by itself, and when. Without `askAt`, nothing is lost by it. All times are of one clock. */
export type Ending = { of: 'visit' | 'basket'; at: number; askAt?: number }

export function nextEnding(standing: Standing): Ending | undefined {
  const { isShared, idleMs, touchedAt, deadlineAt, hasBegun, isReading, service } = standing
  if (service === 'working' || touchedAt === undefined) return undefined
  // On a visitor's own telephone, an order's code stays for as long as they like.
  if (!isShared && (service || !hasBegun)) return undefined
  if (service === 'printed') return { of: 'visit', at: touchedAt + afterTicketsMs }
  const at = touchedAt + idleMs
  if (deadlineAt !== undefined && deadlineAt < at && !service)
    return { of: 'basket', at: deadlineAt, askAt: deadlineAt - askBeforeMs }
  const asks = hasBegun || isReading || service
  return { of: 'visit', at, ...(asks && { askAt: at - Math.min(askBeforeMs, idleMs / 2) }) }
}
