import type { PlanSeat } from '#shared/halls/plan'
import { gridPlan } from '#shared/testing/grid-plan'
import { publishPlan } from './halls'
import { saleOf } from './moving'
import { frontTicket, newPerformance } from './performances'
import type { TestTerminal } from './terminal'

/**
 * Puts "Hamlet" on sale in three rows of six seats. The first row, "Front", is sold except for two wheelchair spaces.
 * "Back" has one wheelchair space and four other seats left, of which no two are adjacent.
 */
export async function sellAllButAccessSeats(
  till: TestTerminal,
  eventId: string,
  start: string,
): Promise<void> {
  const change = ({ seatId }: PlanSeat): Partial<PlanSeat> => ({
    ...(!seatId.startsWith('s1-1-') && { zone: 'b' }),
    ...(['s1-1-5', 's1-1-6', 's1-3-6'].includes(seatId) && { kind: 'wheelchair' }),
  })
  const plan = await publishPlan(till.halls, gridPlan({ rows: 3, seats: 6, change }))
  const back = { ...frontTicket(), type: 'back', name: 'Back', sells: { by: 'zones' as const, zones: ['b'] } }
  await till.events.create(
    till.seller,
    newPerformance(eventId, { plan, ticketTypes: [frontTicket(), back] }, start),
  )
  await till.selling.sellAtOnce(till.seller, saleOf(eventId, [0, 1, 2, 3]))
  const behind = saleOf(eventId, [7, 9, 11, 12, 13, 15, 16])
  const wanted = behind.wanted.map(seat => ({ ...seat, ticketType: back.type }))
  await till.selling.sellAtOnce(till.seller, { ...behind, wanted })
  await till.caughtUp()
}
