import { venue } from '../../venue'
import { newIds } from '../window'
import { openBasket } from './baskets'
import type { ChaosOperation } from './operation'
import { commit } from './sales'

const { packageId, eventIds, choose } = venue.season

/** Operations that sell season tickets. The other operations then exchange, refund and scan their individual dates. */
export const seasonOperations: readonly ChaosOperation[] = [
  {
    name: 'sell a season ticket',
    weight: 2,
    async run(window) {
      const { terminal, random } = window
      const ids = newIds()
      const request = {
        packageId,
        eventIds: random.shuffled(eventIds).slice(0, choose),
        zone: venue.floor.ticketType,
        priceTypes: Array(1 + random.below(2)).fill('adult'),
        isOnCard: false,
      }
      const told = await openBasket(window, 'hold a season ticket', ids, () =>
        terminal.seasons.hold(terminal.seller, { ...ids, ...request }),
      )
      if (told.outcome !== 'ok') return
      const basket = { ...ids, lines: told.value.lines }
      window.held.push(basket)
      await commit(window, basket)
    },
  },
]
