import { setImmediate } from 'node:timers/promises'
import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { isListed, type TicketType } from '#shared/events/event'
import { isSoldBy } from '#shared/events/sold-by'
import type { QuotaRow } from '#shared/promoters/contract'
import { rangesOf } from '#shared/selling/block'
import { slotState } from '#shared/selling/occupancy'
import { type EventInventory, placeAt, type ReplicaState, shownState } from '../../data/replica'
import { caughtUp } from '../../terminal/caught-up'
import { found } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'
import { isPromoters } from './quota'
import { eventsOf } from './right'

interface AllottingOptions extends Uses<'connection' | 'replica' | 'clock'> {
  blocks: Service<'blocks', 'block' | 'unblock'>
}

type AllottedSlot = { areaId: string; slot: number }

/** A ticket type's places in the quota, and its ordinary available places, sorted by area and number. */
function placesOf(
  state: ReplicaState,
  inventory: EventInventory,
  type: TicketType,
): { quota: AllottedSlot[]; free: AllottedSlot[] } {
  const [quota, free]: [AllottedSlot[], AllottedSlot[]] = [[], []]
  for (const [areaId, kept] of inventory.areas)
    for (let slot = 0; slot < (kept.area?.value.capacity ?? 0); slot++) {
      const place = placeAt(state, inventory, { areaId, slot })
      if (!place || !isSoldBy(type, place)) continue
      if (isPromoters(kept.claims.blocks.get(slot), inventory)) quota.push({ areaId, slot })
      else if ((place.kind ?? 'seat') === 'seat' && shownState(kept, slot) === slotState.free)
        free.push({ areaId, slot })
    }
  return { quota, free }
}

/** Lets a manager set how many places a promoter may sell. */
export function createAllotting(options: AllottingOptions): Service<'promoters', 'quotas' | 'setQuota'> {
  const { clock, blocks } = options
  return {
    async quotas({ presenter }) {
      const state = await caughtUp(options)
      const coming = eventsOf(state, presenter).filter(
        event => event.status !== 'cancelled' && isListed(event, clock.now()),
      )
      const rows: QuotaRow[] = []
      for (const { eventId, name: eventName, start } of coming) {
        // A large hall takes milliseconds per event, so yield between events to let the counter's calls run.
        await setImmediate()
        const inventory = state.inventories.get(eventId)
        if (!inventory) continue
        for (const { value: type } of inventory.ticketTypes.values()) {
          const { quota, free } = placesOf(state, inventory, type)
          const ticket = { ticketType: type.type, ticketName: type.name }
          rows.push({ eventId, eventName, start, ...ticket, places: quota.length, free: free.length })
        }
      }
      return rows
    },

    async setQuota(by, { operationId, eventId, ticketType, places }) {
      const state = await caughtUp(options)
      const inventory = found(state.inventories.get(eventId), 'event', eventId)
      const type = found(inventory.ticketTypes.get(ticketType), 'ticket type', ticketType).value
      const { quota, free } = placesOf(state, inventory, type)
      const more = places - quota.length
      if (more > free.length) throw new Refusal('SOLD_OUT', { areaName: type.name, left: free.length })
      const step = { operationId, eventId }
      if (more > 0)
        await blocks.block(by, { ...step, ranges: rangesOf(free.slice(-more)), kind: 'quota', reason: '' })
      if (more < 0) await blocks.unblock(by, { ...step, ranges: rangesOf(quota.slice(0, -more)) })
    },
  }
}
