import type { ApiKey } from '#shared/api/api-keys'
import { apiError } from '#shared/api/http/errors'
import type { Clock } from '../../platform/clock'
import type { Uses } from '../../terminal/uses'
import type { Recovery } from '../backups'
import type { Orders } from '../orders'
import type { Unattended } from '../selling'
import { createOnce } from './calls'
import { createChannels } from './channels'
import { createDayLease } from './day-lease'
import { keyWithSecret } from './keys'
import { createOrderLists } from './order-lists'
import { createProgramme } from './programme'
import { createSessions } from './sessions'
import { createShares } from './share'
import { createHeldEvents } from './situations'
import { createTally } from './tally'

const minuteMs = 60_000

interface Allowance {
  isAllowed: boolean
  limit: number
  remaining: number
  /** Seconds until the count resets. */
  resetSeconds: number
}

/** Counts a call against a key. Each one-minute window starts with the key's first call after the previous window has ended. */
function createRateLimit(clock: Pick<Clock, 'monotonic'>) {
  const minutes = new Map<string, { endsAt: number; calls: number }>()
  return ({ keyId, perMinute: limit }: Pick<ApiKey, 'keyId' | 'perMinute'>): Allowance => {
    const now = clock.monotonic()
    const known = minutes.get(keyId)
    const minute = known && known.endsAt > now ? known : { endsAt: now + minuteMs, calls: 0 }
    minutes.set(keyId, minute)
    minute.calls++
    return {
      isAllowed: minute.calls <= limit,
      limit,
      remaining: Math.max(0, limit - minute.calls),
      resetSeconds: Math.ceil((minute.endsAt - now) / 1_000 - 1e-6),
    }
  }
}

interface ApiOptions extends Uses<'connection' | 'replica' | 'terminalId' | 'clock' | 'log'> {
  orders: Orders
  unattended(): Promise<Unattended>
  recovery: Pick<Recovery, 'isUnderWay'>
  freeToAll(): readonly string[]
}

/** The services that the API needs in addition to the counter's. They exist only while the till serves the API. */
export function createApi(options: ApiOptions) {
  const { replica, clock } = options
  // Use the unattended terminal's audit log to avoid blocking the cashier. The terminal is cached, because the final
  // counts are written after the till has started to shut down.
  let terminal: Unattended | undefined
  const auditLog = async () => {
    terminal ??= await options.unattended()
    return terminal.auditLog
  }
  const lease = createDayLease(options)
  const tally = createTally({ ...options, auditLog })
  const channels = createChannels(options)
  return {
    /** @throws `KEY_UNKNOWN`; `RECOVERING` while the keys might be out of date because they came from a backup */
    keyWith(secret: string): ApiKey {
      if (options.recovery.isUnderWay.state()) throw apiError('RECOVERING')
      const key = keyWithSecret(replica.state, secret)
      if (!key) throw apiError('KEY_UNKNOWN')
      // Safe to ignore: the error recurs when the audit log is actually needed.
      if (!terminal) auditLog().catch(() => {})
      return key
    },
    allow: createRateLimit(clock),
    count: tally.count,
    once: createOnce({ ...options, lease, auditLog }),
    sessions: createSessions({ ...options, lease }),
    programme: createProgramme(options),
    channels,
    orderLists: createOrderLists(options),
    heldEvents: createHeldEvents(options),
    withinShare: createShares(options),
    close() {
      channels.close()
      return tally.close()
    },
  }
}
export type Api = ReturnType<typeof createApi>
