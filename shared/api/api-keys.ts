import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { instant } from '../events/event'

/** What a key of the API is for. A key has one task, and every task includes reading the programme. */
export const apiTasks = ['sell', 'read-events', 'read-sales', 'customers', 'make-events', 'door'] as const
export type ApiTask = (typeof apiTasks)[number]

export const apiKeysAtMost = 100
export const callsPerMinute = { usually: 600, atMost: 60_000 }

/** How much of an event a key may keep in holds and reservations. Even in a small room, a party can still book. */
export const unpaidShare = { usually: 25, placesAtLeast: 10 }
export const sharePercent = z.number().int().min(1).max(100)
export const isLimited = (key: Pick<ApiKey, 'sharePercent'>): boolean => (key.sharePercent ?? 100) < 100

export const apiKeyRequest = z.object({
  keyId: id,
  name: z.string().trim().max(60).pipe(nameId),
  task: z.enum(apiTasks),
  /** Each till counts for itself. */
  perMinute: z.number().int().min(1).max(callsPerMinute.atMost),
  /** Absent: no limit. */
  sharePercent: sharePercent.optional(),
})

/** A key without its secret. `other` is a task of a later release, and allows nothing here. */
export const apiKey = apiKeyRequest.extend({
  task: z.enum([...apiTasks, 'other']),
  madeAt: instant,
  madeBy: nameId,
})
export type ApiKey = z.infer<typeof apiKey>

/** Who a key is in orders and in the audit trail. A later key of the same name takes over its orders. */
export const actorOf = ({ name }: Pick<ApiKey, 'name'>) => ({
  username: `api:${name}`,
  name: `${name} (API)`,
})

/** The name of the key that an order's seller or a step's user stands for, if any. */
export const keyNameOf = (username: string): string | undefined => /^api:(.+)$/s.exec(username)?.[1]
