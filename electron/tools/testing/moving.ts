import { newId } from '#shared/base/ids'
import type { PlanVersionId } from '#shared/events/event'
import type { HallPlan } from '#shared/halls/plan'
import type { MoveChoices, MovePreview } from '#shared/moves/contract'
import { adultPrice, frontTicket, newPerformance, seatOf } from './performances'
import { cash, type TestTerminal } from './terminal'

/** Puts a performance on sale on a published grid, with `frontTicket` and a ticket type for each standing area. */
export async function putOnSale(
  { events, seller }: Pick<TestTerminal, 'events' | 'seller'>,
  eventId: string,
  plan: PlanVersionId,
  standing: HallPlan['standing'] = [],
): Promise<void> {
  const forStanding = standing.map(({ areaId, name }) => ({
    ...frontTicket(),
    type: areaId,
    name,
    sells: { by: 'area' as const, areaId },
  }))
  await events.create(seller, newPerformance(eventId, { plan, ticketTypes: [frontTicket(), ...forStanding] }))
}

/** The input to `sellAtOnce` for a cash sale of these seats at a performance created by `putOnSale`. */
export function saleOf(eventId: string, slots: readonly number[]) {
  const expectedMinor = slots.length * adultPrice.priceMinor
  const wanted = slots.flatMap(slot => seatOf(eventId, slot))
  return { orderId: newId(), wanted, expectedMinor, payments: cash(expectedMinor) }
}

/** Accepts the chosen proposal for every party. */
export const asProposed = ({ parties }: Pick<MovePreview, 'parties'>): MoveChoices =>
  parties.map(({ partyId, proposals, chosen }) => ({
    partyId,
    seats: (proposals[chosen]?.seats ?? []).map(({ areaId, slot }) => ({ areaId, slot })),
  }))
