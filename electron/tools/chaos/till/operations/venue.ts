import { slotState } from '#shared/selling/occupancy'
import { stateOf } from '../../../../data/replica'
import { pricesMinor, venue } from '../../venue'
import { type ChaosWindow, manager } from '../window'
import type { ChaosOperation } from './operation'
import { aSale, hasSold, someTickets } from './steps'

/** The event that is cancelled once half its places are taken, which happens late in a chaos test. */
const calledOff = ({ terminal }: ChaosWindow) => {
  const { eventId, floor } = venue.calledOff
  const night = terminal.replica.state.inventories.get(eventId)
  const area = night?.areas.get(floor.areaId)
  return { cancellation: night?.event?.value.cancellation, area }
}

/** Operations that change the venue while it is on sale. */
export const venueOperations = [
  {
    name: 'edit a price',
    weight: 0.6,
    async run({ terminal, recorder, random }) {
      const eventId = random.pick([venue.eventId, venue.second.eventId])
      const type = eventId === venue.eventId ? random.pick([...venue.hall.ticketTypes, 'floor']) : 'floor'
      const shown = terminal.replica.state.inventories.get(eventId)?.ticketTypes.get(type)?.value.prices
      const seenMinor = shown?.find(({ priceType }) => priceType === 'adult')?.priceMinor ?? 0
      const step = { eventId, type, priceType: 'adult', seenMinor, priceMinor: random.pick(pricesMinor) }
      await recorder.attempt('edit a price', { does: 'nothing-checked' }, () =>
        terminal.events.setPrice(manager, step),
      )
    },
  },
  {
    name: 'cancel an event',
    weight: 1,
    can(window) {
      const { cancellation, area } = calledOff(window)
      const capacity = area?.area?.value.capacity
      if (cancellation || !area || !capacity) return false
      let taken = 0
      for (let slot = 0; slot < capacity; slot++) if (stateOf(area.claims, slot) !== slotState.free) taken++
      return taken >= capacity / 2
    },
    run: window => cancel(window, 'cancel an event'),
  },
  {
    // When a terminal asks to continue a cancellation, it takes over that cancellation.
    name: 'go on with a cancellation',
    weight: 0.5,
    can(window) {
      const { cancellation } = calledOff(window)
      return cancellation?.done === false && cancellation.terminalId !== window.terminal.id
    },
    run: window => cancel(window, 'go on with a cancellation'),
  },
  {
    // In a chaos test, this would soon leave nothing to sell.
    name: 'cancel any event',
    writes: ['events.cancel'],
    notIn: 'chaos',
    weight: 1,
    can: hasSold,
    run(window) {
      const [ticket] = someTickets(window, aSale(window).order)
      return cancel(window, 'cancel any event', ticket?.eventId)
    },
  },
] satisfies ChaosOperation[]

async function cancel(
  { terminal, recorder }: ChaosWindow,
  operation: string,
  eventId: string = venue.calledOff.eventId,
): Promise<void> {
  await recorder.attempt(operation, { does: 'nothing-checked' }, () =>
    terminal.events.cancel(manager, { eventId }),
  )
}
