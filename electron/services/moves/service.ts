import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { type Event, isListed, type PlanVersionId } from '#shared/events/event'
import { stagesAmong } from '#shared/halls/venue'
import { coded } from '#shared/languages/coded'
import type { MoveDrawing } from '#shared/moves/contract'
import { obstacleOf } from '#shared/moves/obstacles'
import { planKey } from '../../data/keyspace'
import type { EventInventory } from '../../data/replica'
import type { Actor } from '../../terminal/audit-log'
import type { TerminalParts } from '../../terminal/uses'
import { effectsOf, obstaclesTo } from './effects'
import { createFinishing, type Finishing } from './finishing'
import { type BuyerLookup, movedGuests } from './guests'
import { moveStep } from './move-step'
import type { MoveLimits } from './order-steps'
import { type MoveTarget, readOwners, readPerformance, readTarget } from './reading'
import { chosenSeats, previewOf } from './seating-guests'
import { type Survey, surveyOf } from './survey'

/** Moves performances and their ticket holders to another seating plan. */
export interface Moves extends Service<'moves'> {
  readonly finishing: Finishing
}

interface MovesOptions extends TerminalParts, MoveLimits {
  buyers: BuyerLookup
}

/** How many times to plan a move before giving up, if tills keep selling or changing data that the move relies on. */
const tries = 12

export function createMoves(options: MovesOptions): Moves {
  const { replica, auditLog, clock, terminalId, buyers } = options
  const finishing = createFinishing(options)
  const { finish } = finishing

  async function survey(eventId: string, target: MoveTarget, by: Actor = { username: terminalId }) {
    const performance = await readPerformance(options, eventId)
    return surveyOf({ state: replica.state, by }, performance, target)
  }

  return {
    finishing,

    async candidates({ plan }) {
      const target = await readTarget(options, plan)
      const coming = [...replica.state.inventories.values()]
        .flatMap(inventory => (inventory.event && couldUse(inventory, target) ? [inventory.event.value] : []))
        .filter(event => isListed(event, clock.now()) && !['cancelled', 'archived'].includes(event.status))
        .sort((a, b) => Date.parse(a.start) - Date.parse(b.start))
      const answer: Awaited<ReturnType<Moves['candidates']>> = { candidates: [], owing: [] }
      for (const event of coming) {
        const { eventId, name, start } = event
        if (isOn(event, plan)) {
          if (!event.move?.hasGuests) continue
          const guests = await movedGuests(options, await readPerformance(options, eventId))
          const tickets = guests.flatMap(one => one.tickets).filter(({ isOwed }) => isOwed).length
          if (tickets > 0) answer.owing.push({ eventId, name, start, tickets })
        } else {
          const effects = effectsOf(await survey(eventId, target))
          answer.candidates.push({ eventId, name, start, plan: event.plan, effects })
        }
      }
      return answer
    },

    async preview({ eventId, plan, choices }) {
      const surveyed = await survey(eventId, await readTarget(options, plan))
      return previewOf(
        buyers,
        surveyed,
        await readOwners(options, surveyed.before, surveyed.concerned),
        choices,
      )
    },

    drawing: async ({ eventId, plan }) => drawingOf(await survey(eventId, await readTarget(options, plan))),

    async move(by, { operationId, eventId, plan, choices }) {
      // Wait for earlier attempts to settle, so that none can still commit after a refusal.
      await auditLog.settled()
      for (let attempt = 1; attempt <= tries; attempt++) {
        const surveyed = await survey(eventId, await readTarget(options, plan), by)
        // Check after the read, so that a move is never refused because of its own writes.
        if (await auditLog.wasAdministered(operationId)) return finish(eventId)
        const [obstacle] = isOn(surveyed.before.event, plan) ? [obstacleOf('changed')] : obstaclesTo(surveyed)
        if (obstacle) throw new Refusal('NOT_MOVED', obstacle)
        const orders = await readOwners(options, surveyed.before, surveyed.concerned)
        const newSeats = chosenSeats(surveyed, orders, choices)
        if (!newSeats) throw new Refusal('NOT_MOVED', obstacleOf('changed'))
        const step = moveStep(options, by, { operationId, survey: surveyed, orders, newSeats })
        if ((await auditLog.administer(step)).succeeded) return finish(eventId)
      }
      throw new Refusal('EDITED_MEANWHILE', { what: coded.thing.performance() })
    },

    async guests({ eventId }) {
      const performance = await readPerformance(options, eventId)
      const { name, start, plan } = performance.event
      const isMoving = performance.event.move?.done === false
      return { eventId, name, start, plan, isMoving, guests: await movedGuests(options, performance) }
    },
  }
}

const isOn = (event: Event, plan: PlanVersionId) =>
  event.plan !== undefined && planKey(event.plan) === planKey(plan)

/** An event without a plan belongs to the hall that contains one of its sections. */
function couldUse({ event, areas }: EventInventory, { plan }: MoveTarget): boolean {
  const hallId = event?.value.plan?.hallId
  return hallId === undefined ? plan.sections.some(({ areaId }) => areas.has(areaId)) : hallId === plan.hallId
}

/** The new plan with its occupied seats, and the seats removed from the old plan. */
function drawingOf({ before, after, target, room }: Survey): MoveDrawing {
  const taken = new Map(after.seating.areas.map(({ areaId }) => [areaId, [] as number[]]))
  for (const seat of after.seating.seats()) if (!room.isFree(seat)) taken.get(seat.areaId)?.push(seat.slot)
  const sections = after.seating.areas.map(({ areaId, name, section }) => ({
    areaId,
    sectionJson: JSON.stringify({ ...section, name }),
    taken: taken.get(areaId) ?? [],
  }))
  const vanishing = before.seating.areas.flatMap(({ areaId, name, section }) => {
    const rows = section.rows
      .map(row => ({ ...row, seats: row.seats.filter(({ slot }) => !after.seating.at({ areaId, slot })) }))
      .filter(row => row.seats.length > 0)
    return rows.length > 0 ? [{ areaId, sectionJson: JSON.stringify({ ...section, name, rows }) }] : []
  })
  const { fixtures, standing } = target.plan
  return { sections, vanishing, stages: stagesAmong(fixtures), fixtures, standing }
}
