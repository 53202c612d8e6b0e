import { z } from 'zod'

/** The page that a host gives to the audience in place of the staff's `index.html`. */
export const audiencePage = 'audience.html'

/** What a venue allows its guests. */
export const audienceRules = z.object({
  /** The places in one basket. */
  placesAtMost: z.number().int().min(1).max(40),
  /** The places that one guest has reserved at a time. With 0, nobody reserves. */
  reservedAtMost: z.number().int().min(0).max(40),
  reserveForMs: z.number().int().min(60_000).max(86_400_000),
  /** The same for a performance on a later day. With 0, `reserveForMs` holds for those too. */
  reserveLaterForMs: z
    .number()
    .int()
    .min(0)
    .max(14 * 86_400_000),
  /** How much of an event's places all guests together may hold or have reserved at one till. */
  sharePercent: z.number().int().min(1).max(100),
  /** A customer who does nothing for so long is signed out in the foyer. */
  idleMs: z.number().int().min(30_000).max(3_600_000),
})
export type KioskRules = z.infer<typeof audienceRules>

/** Release 0.10.0 stored no time for later days. */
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

/** Why the window has left an order to the counter: it is paid but not printed, or its card's outcome is unknown. */
export const leftWhy = z.enum(['not-printed', 'card-unknown'])
export type LeftWhy = z.infer<typeof leftWhy>
