import { newId } from '#shared/base/ids'
import { claimKey, keyspace } from '../../../../data/keyspace'
import { asProposed } from '../../../testing/moving'
import { planOf, venue } from '../../venue'
import { hasPit, manager } from '../window'
import type { ChaosOperation } from './operation'
import { sellAtOnce } from './sales'
import { change } from './steps'

const { eventId, hall } = venue

/** Moves the gala back and forth between its layouts, and sells and refunds the affected seats. */
export const planOperations = [
  {
    name: 'move to the other plan',
    writes: ['moves.move'],
    weight: 1,
    async run({ terminal, recorder }) {
      const asked = { eventId, plan: planOf(hasPit(terminal) ? 'usual' : 'pit') }
      const preview = await recorder.attempt('propose new seats', { does: 'nothing-checked' }, () =>
        terminal.moves.preview({ ...asked, choices: [] }),
      )
      if (preview.outcome !== 'ok') return
      const operationId = newId()
      await recorder.attempt('move to the other plan', { does: 'administer', operationId }, () =>
        terminal.moves.move(manager, { ...asked, operationId, choices: asProposed(preview.value) }),
      )
    },
  },
  {
    name: 'sell or refund a seat of the pit',
    weight: 3,
    can: ({ terminal }) => !hasPit(terminal),
    async run(window) {
      const { connection, selling, seller } = window.terminal
      const place = { eventId, areaId: hall.areaId, slot: window.random.below(venue.pitSeats) }
      const kv = await connection.get(claimKey(place)).catch(() => undefined)
      const claim = kv && keyspace.claim.read(kv)
      const [ticketType] = hall.ticketTypes
      if (!claim) return sellAtOnce(window, [{ pick: 'slot', ...place, ticketType, priceType: 'adult' }])
      if (claim.state !== 'sale') return
      await change(window, 'refund a seat of the pit', claim.orderId, step =>
        selling.refund(seller, { ...step, places: [place], amountMinor: 0, to: { method: 'cash' } }),
      )
    },
  },
] satisfies ChaosOperation[]
