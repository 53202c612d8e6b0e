import { z } from 'zod'

/** The page that a host serves to customers in place of the staff's `index.html`. */
export const audiencePage = 'audience.html'

/** The venue's rules for self-service customers. */
export const audienceRules = z.object({
  /** The maximum number of places in one basket. */
  placesAtMost: z.number().int().min(1).max(40),
  /** The maximum number of places that one customer can have reserved at a time. 0 disables reservations. */
  reservedAtMost: z.number().int().min(0).max(40),
  reserveForMs: z.number().int().min(60_000).max(86_400_000),
  /** How long a reservation lasts for a performance on a later day. If 0, `reserveForMs` applies. */
  reserveLaterForMs: z
    .number()
    .int()
    .min(0)
    .max(14 * 86_400_000),
  /** The maximum share of an event's places that self-service customers, taken together, can hold or reserve through one till. */
  sharePercent: z.number().int().min(1).max(100),
  /** At the foyer kiosk, a customer is signed out after this much inactivity. */
  idleMs: z.number().int().min(30_000).max(3_600_000),
})
export type KioskRules = z.infer<typeof audienceRules>

/** Release 0.10.0 did not store this setting. */
export const storedAudienceRules = audienceRules.extend({
  reserveLaterForMs: audienceRules.shape.reserveLaterForMs.default(0),
})

export const usualAudienceRules: KioskRules = {
  placesAtMost: 10,
  reservedAtMost: 6,
  reserveForMs: 30 * 60_000,
  reserveLaterForMs: 0,
  sharePercent: 25,
  idleMs: 3 * 60_000,
}

/** Why the kiosk referred an order to the counter: it is paid but not printed, or the card payment's outcome is unknown. */
export const leftWhy = z.enum(['not-printed', 'card-unknown'])
export type LeftWhy = z.infer<typeof leftWhy>
