import { venue } from '../../venue'
import { newIds, unchecked } from '../window'
import { openBasket } from './baskets'
import { commitForCustomer } from './customers'
import type { ChaosOperation } from './operation'
import { inSomeSeconds } from './sales'

const { packageId, eventIds, choose } = venue.season

/** Operations that sell season tickets. The other operations then exchange, refund and scan their individual dates. */
export const seasonOperations = [
  {
    name: 'sell a season ticket',
    writes: ['selling.commit'],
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
      await commitForCustomer(window, basket)
    },
  },
  {
    name: 'renew the season tickets',
    writes: ['seasons.renew'],
    notIn: 'restores',
    weight: 0.2,
    can: ({ sold }) => sold.some(({ order }) => order.buyer && order.lines.some(({ season }) => season)),
    run(window) {
      const { seasons, seller } = window.terminal
      const renewal = { packageId: venue.nextSeason.packageId, until: inSomeSeconds(window) }
      return unchecked(window, 'renew the season tickets', () => seasons.renew(seller, renewal))
    },
  },
] satisfies ChaosOperation[]
