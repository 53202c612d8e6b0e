import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { instant } from '../events/event'

/** The purpose of an API key. Each key has one task, and every task includes reading the programme. */
export const apiTasks = ['sell', 'read-events', 'read-sales', 'customers', 'make-events', 'door'] as const
export type ApiTask = (typeof apiTasks)[number]

export const apiKeysAtMost = 100
export const callsPerMinute = { usually: 600, atMost: 60_000 }

/**
 * The share of an event's places that a key can tie up in holds and reservations. The minimum lets a group book even in a
 * small room.
 */
export const unpaidShare = { usually: 25, placesAtLeast: 10 }
export const sharePercent = z.number().int().min(1).max(100)
export const isLimited = (key: Pick<ApiKey, 'sharePercent'>): boolean => (key.sharePercent ?? 100) < 100

export const apiKeyRequest = z.object({
  keyId: id,
  name: z.string().trim().max(60).pipe(nameId),
  task: z.enum(apiTasks),
  /** The rate limit, enforced separately at each till. */
  perMinute: z.number().int().min(1).max(callsPerMinute.atMost),
  /** Absent: no limit. */
  sharePercent: sharePercent.optional(),
})

/** An API key without its secret. The task `other` stands for one added in a later release, and grants no permissions. */
export const apiKey = apiKeyRequest.extend({
  task: z.enum([...apiTasks, 'other']),
  madeAt: instant,
  madeBy: nameId,
})
export type ApiKey = z.infer<typeof apiKey>

/** A key's identity in orders and in the audit trail. A later key with the same name inherits the earlier key's orders. */
export const actorOf = ({ name }: Pick<ApiKey, 'name'>) => ({
  username: `api:${name}`,
  name: `${name} (API)`,
})

/** The name of the API key behind an order's seller or a step's user, if any. */
export const keyNameOf = (username: string): string | undefined => /^api:(.+)$/s.exec(username)?.[1]
