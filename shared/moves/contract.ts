import { z } from 'zod'
import { id } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { planVersionId } from '../events/event'
import { standingArea } from '../halls/plan'
import { fixture, stage } from '../halls/venue'
import { namedPlace } from '../orders/order'
import { orderState } from '../orders/order-states'
import { obstacle } from './obstacles'

const toPlan = z.strictObject({ plan: z.strictObject(planVersionId.shape) })
const ofEvent = z.strictObject({ eventId: id })
const slot = z.strictObject({ areaId: id, slot: namedPlace.shape.slot })

/** For each party, the new seat of each member. */
const choices = z
  .array(z.strictObject({ partyId: z.string().max(300_000), seats: z.array(slot).max(2_000) }))
  .max(10_000)
export type MoveChoices = z.infer<typeof choices>

const performance = z.looseObject({ eventId: z.string(), name: z.string(), start: z.string() })

/** The owner of the tickets, as recorded on the order. */
const owner = z.looseObject({
  orderId: z.string(),
  number: z.string(),
  status: orderState,
  name: z.string().optional(),
  phone: z.string().optional(),
})
export type TicketOwner = z.infer<typeof owner>

/** What a move would change. */
const effects = z.looseObject({
  seats: z.looseObject({ stay: z.number(), vanish: z.number(), added: z.number() }),
  /** How many sold and reserved tickets are unchanged, how many keep their seat under a new label, and how many lose their seat. */
  tickets: z.looseObject({ stay: z.number(), relabelled: z.number(), displaced: z.number() }),
  blocks: z.looseObject({ lifted: z.number(), added: z.number() }),
  /** Standing areas with their capacity before and after the move. The capacity is 0 if a plan lacks the area. */
  standing: z.array(z.looseObject({ name: z.string(), from: z.number(), to: z.number() })),
  /** The names of the zones and standing areas that no ticket type would cover. */
  unsold: z.array(z.string()),
  /** Anything that currently prevents the move. */
  obstacles: z.array(obstacle),
})
export type MoveEffects = z.infer<typeof effects>

const proposal = z.looseObject({ seats: z.array(namedPlace), isEqual: z.boolean(), isTogether: z.boolean() })

/** `chosen` is an index into `proposals`, and is absent if no seats are left for the party. */
const party = z.looseObject({
  partyId: z.string(),
  owner,
  seats: z.array(namedPlace),
  /** How many members need a wheelchair space. */
  wheelchairs: z.number(),
  proposals: z.array(proposal),
  chosen: z.number(),
})
export type MoveParty = z.infer<typeof party>

const preview = effects.extend({ parties: z.array(party) })
export type MovePreview = z.infer<typeof preview>

const candidate = performance.extend({ plan: planVersionId.optional(), effects })
export type MoveCandidate = z.infer<typeof candidate>

/** A section as JSON. `taken` lists the slots that are claimed. */
const drawnSection = z.looseObject({ areaId: z.string(), sectionJson: z.string() })
const drawing = z.looseObject({
  sections: z.array(drawnSection.extend({ taken: z.array(z.number()) })),
  /** The old sections, each reduced to the seats that are being removed. */
  vanishing: z.array(drawnSection),
  stages: z.array(stage),
  fixtures: z.array(fixture),
  standing: z.array(standingArea),
})
export type MoveDrawing = z.infer<typeof drawing>

/** The moved customers from one order. `isOwed` means that their valid ticket still shows `from`. */
const movedGuests = z.looseObject({
  owner,
  /** The id of the step that prints their new tickets. It is the same at every till. */
  printId: z.string(),
  tickets: z.array(
    z.looseObject({
      from: namedPlace,
      to: namedPlace,
      isOwed: z.boolean(),
      isViewRestricted: z.boolean().optional(),
    }),
  ),
})
export type MovedCustomers = z.infer<typeof movedGuests>

const notFound = refusing('NOT_FOUND')

/** Moving performances to another version of a plan, or to another layout. */
export const movesContract = {
  /** The upcoming performances that could move to a plan, and those that have moved but whose customers still need new tickets. */
  candidates: reads('manager')
    .input(toPlan)
    .output(
      z.looseObject({
        candidates: z.array(candidate),
        owing: z.array(performance.extend({ tickets: z.number() })),
      }),
    )
    .errors(notFound),
  /** Previews a move, with proposals for every party. Keeps any `choices` that are still available. */
  preview: reads('manager')
    .input(toPlan.extend({ eventId: id, choices }))
    .output(preview)
    .errors({ ...notFound, ...refusing('UPDATE_NEEDED') }),
  /** The seats of both plans, for display. */
  drawing: reads('manager').input(toPlan.extend(ofEvent.shape)).output(drawing).errors(notFound),
  /** Moves the performance and its customers. Idempotent for the same `operationId`. */
  move: writes('manager')
    .input(toPlan.extend({ operationId: id, eventId: id, choices }))
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND', 'NOT_MOVED', 'EDITED_MEANWHILE')),
  /** A performance with its plan, and all customers whose tickets were changed by a move. */
  guests: reads('manager')
    .input(ofEvent)
    .output(
      performance.extend({
        plan: planVersionId.optional(),
        /** A till is still assigning the parties their new seats. */
        isMoving: z.boolean(),
        guests: z.array(movedGuests),
      }),
    )
    .errors(notFound),
}
