import { newId } from '#shared/base/ids'
import { keyspace } from '../../../../data/keyspace'
import { waitingListAt } from '../../../../services/selling'
import { venue } from '../../venue'
import type { ChaosWindow } from '../window'
import type { ChaosOperation } from './operation'

const { eventId, floor } = venue.soldOut
/** The checker verifies these operations only through the keys they write. */
const unjudged = { does: 'nothing-checked' } as const

const entries = ({ terminal }: ChaosWindow) => waitingListAt(terminal.replica.state, eventId)
const openOffers = (window: ChaosWindow) =>
  entries(window).filter(
    ({ orderId }) => orderId && window.terminal.replica.state.reservations.has(keyspace.order.key(orderId)),
  )

/** A few places are released over and over, for both waiting-list and walk-up customers. */
export const waitingOperations = [
  {
    name: 'join the waiting list',
    writes: ['waiting.enter'],
    weight: 0.8,
    can: window => entries(window).filter(({ orderId }) => !orderId).length < 2,
    async run({ terminal: { customers, waiting, seller }, recorder }) {
      await recorder.attempt('join the waiting list', unjudged, async () => {
        const { username } = await customers.create(seller, {
          username: newId(),
          name: 'Guest',
          phone: '5550',
        })
        await waiting.enter(seller, { operationId: newId(), eventId, username, count: 1 })
      })
    },
  },
  {
    name: 'pass an offer on',
    writes: ['waiting.passOn'],
    weight: 0.8,
    can: window => openOffers(window).length > 0,
    async run(window) {
      const { waiting, seller } = window.terminal
      const { username } = window.random.pick(openOffers(window))
      await window.recorder.attempt('pass an offer on', unjudged, () =>
        waiting.passOn(seller, { operationId: newId(), eventId, username }),
      )
    },
  },
  {
    name: 'walk in on a full night',
    weight: 0.8,
    async run({ terminal: { selling, seller }, recorder }) {
      const basketId = newId()
      const one = {
        pick: 'any',
        eventId,
        count: 1,
        ticketType: floor.ticketType,
        priceType: 'adult',
      } as const
      await recorder.attempt('walk in on a full night', unjudged, async () => {
        await selling.hold(seller, { basketId, orderId: newId(), wanted: [one] })
        await selling.release(basketId)
      })
    },
  },
] satisfies ChaosOperation[]
