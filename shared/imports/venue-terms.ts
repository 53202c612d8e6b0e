import { z } from 'zod'
import { id } from '../base/ids'
import { instant, planVersionId } from '../events/event'

/** An area without a section has standing places. */
const area = z.looseObject({
  areaId: id,
  name: z.string(),
  sectionId: id.optional(),
  /** What the counter calls its tickets. */
  ticketNames: z.array(z.string()).optional(),
  /** Those that hold places in it. */
  agencies: z.array(z.string()).optional(),
})
export type VenueArea = z.infer<typeof area>

const seat = z.looseObject({
  label: z.string(),
  slot: z.number(),
  seatId: id.optional(),
  x: z.number(),
  y: z.number(),
})
const row = z.looseObject({ label: z.string(), seats: z.array(seat) })
export type VenueRow = z.infer<typeof row>

const layout = z.looseObject({
  hall: z.string(),
  layout: z.string(),
  plan: planVersionId,
  areas: z.array(area),
  /** The zones that have seats, each with the names of the sections that those are in. */
  zones: z.array(z.looseObject({ name: z.string(), sections: z.array(z.string()) })).optional(),
})
export type VenueLayout = z.infer<typeof layout>

const performance = z.looseObject({
  eventId: id,
  oldId: z.string().optional(),
  name: z.string(),
  start: instant,
  status: z.string().optional(),
  postponedFrom: instant.optional(),
  location: z.string(),
  currency: z.string(),
  areas: z.array(area),
  /** All that a ticket for it may cost. */
  prices: z.array(z.number()).optional(),
  agencies: z.array(z.string()),
})
export type VenuePerformance = z.infer<typeof performance>

/** What a file leaves to the venue, and the names by which it can mean the venue's performances and seats. */
export const venueTerms = z.looseObject({
  timeZone: z.string(),
  currency: z.string(),
  layouts: z.array(layout),
  performances: z.array(performance),
  /** An earlier file has brought tickets. */
  hasOldTickets: z.boolean().optional(),
  /** The rows of each section. */
  sections: z.record(id, z.array(row)),
})
export type VenueTerms = z.infer<typeof venueTerms>

export const noVenue: VenueTerms = {
  timeZone: 'UTC',
  currency: 'EUR',
  layouts: [],
  performances: [],
  sections: {},
}
