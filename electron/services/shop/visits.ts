import { Refusal } from '#shared/contract/refusals'
import type { AccessCode } from '#shared/shop/settings'
import { plainCode } from '#shared/shop/settings'
import { type ReplicaState, settingOf } from '../../data/replica'
import { Visit } from '../audience'
import type { Caller, ShopParts } from './parts'
import type { SeatCounts } from './waiting-room'

/** One browser's visit. It lives in this till's memory, so a restart loses the basket but never an order. */
export class ShopVisit extends Visit {
  code: string | undefined
  isExtended = false
  /** The orders made in this visit, oldest first. */
  readonly orders = new Map<string, { seats: SeatCounts; token: string }>()
}

export const findCode = (state: ReplicaState, typed: string | undefined): AccessCode | undefined =>
  typed
    ? settingOf(state, 'accessCodes')?.accessCodes.find(({ code }) => plainCode(code) === plainCode(typed))
    : undefined

const visitsAtMost = 20_000
const idleMs = 2 * 3_600_000

/** Browsing needs no visit. One is created when a visitor first chooses seats or enters a code. */
export function createVisits(
  { clock, signal }: Pick<ShopParts, 'clock' | 'signal'>,
  isInUse: (visit: ShopVisit) => boolean,
) {
  /** The least recently used first. */
  const visits = new Map<string, ShopVisit>()

  function makeRoom(): void {
    for (const [key, visit] of visits) {
      if (visits.size < visitsAtMost && clock.monotonic() - visit.activeAt < idleMs) break
      if (!isInUse(visit)) visits.delete(key)
    }
  }

  return {
    find: ({ visitKey = '' }: Caller): ShopVisit | undefined => visits.get(visitKey),
    /** @throws Refusal `NOT_FOUND` unless the key is long enough to be a secret */
    open({ visitKey = '', address }: Caller): ShopVisit {
      if (!/^[\w-]{22,64}$/.test(visitKey)) throw new Refusal('NOT_FOUND', { what: 'record', id: 'visit' })
      const visit = visits.get(visitKey) ?? new ShopVisit({ at: 'network', address }, signal)
      if (!visits.delete(visitKey)) makeRoom()
      visits.set(visitKey, visit)
      visit.activeAt = clock.monotonic()
      return visit
    },
  }
}
