import { restMinor } from '#shared/orders/deposits'
import { dueFromShops } from '#shared/orders/shop-money'
import { aBasket, hasBasket, totalMinor } from '../window'
import type { ChaosOperation } from './operation'
import { order } from './sales'
import { stepOn } from './steps'

const shop = { username: 'api:shop', name: 'shop (API)', approvedBy: undefined }

/** The steps behind the API's calls. A web shop takes and refunds the money itself. */
export const shopOperations = [
  {
    name: 'sell through a shop',
    writes: ['api.createOrder'],
    weight: 1,
    can: hasBasket,
    run(window) {
      const basket = aBasket(window)
      const payments = [{ method: 'card', amountMinor: totalMinor(window, basket.lines) } as const]
      return order(window, basket, 'sell through a shop', (_, from) =>
        window.terminal.selling.commitPaid(shop, { ...from, payments }),
      )
    },
  },
  {
    ...stepOn('pay through a shop', restMinor, ({ terminal }, reserved, step) =>
      terminal.selling.collectPaid(shop, {
        ...step,
        payments: [{ method: 'transfer', amountMinor: restMinor(reserved) }],
      }),
    ),
    writes: ['api.createPayment'],
    weight: 1,
  },
  {
    ...stepOn(
      'refund through a shop',
      sold => dueFromShops(sold).length,
      ({ terminal }, sold, step) => {
        const refundId = dueFromShops(sold)[0]?.refund.refundId ?? ''
        return terminal.selling.paidByShop(shop, { ...step, shop: 'shop', refundId, reference: 'R1' })
      },
    ),
    writes: ['api.createRefund'],
    weight: 2,
  },
] satisfies ChaosOperation[]
