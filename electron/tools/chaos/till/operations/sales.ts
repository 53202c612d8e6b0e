import { Refusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import type { PlaceSelection, SaleReceipt } from '#shared/selling/contract'
import { venue } from '../../venue'
import type { RecordedOutcome } from '../recorder'
import { cardsFor, cash, splitFor, tendersFor } from '../tenders'
import {
  aBasket,
  anyPlaces,
  type ChaosBasket,
  type ChaosWindow,
  forget,
  hasBasket,
  newIds,
  priceMinor,
  remember,
  something,
  totalMinor,
} from '../window'
import type { ChaosOperation } from './operation'
import { stillUnknown } from './steps'

/** Refusals that leave the basket open: the cashier can retry, or take another payment. */
const laterPerhaps = ['NO_QUORUM', 'STORAGE_FULL', 'VOUCHER_UNUSABLE', 'GIFT_TOO_LOW', 'NO_SHIFT']

/** The expiry time for a new reservation. */
export const inSomeSeconds = ({ clock, random }: ChaosWindow) =>
  new Date(clock.now() + 3_000 + random.below(8_000)).toISOString()

/** Operations that create orders. */
export const saleOperations = [
  {
    name: 'commit',
    writes: ['selling.commit'],
    weight: 8,
    can: hasBasket,
    run: window => commit(window, aBasket(window)),
  },
  {
    name: 'commit, clicked twice',
    weight: 1,
    can: hasBasket,
    async run(window) {
      const basket = aBasket(window)
      await Promise.all([commit(window, basket), commit(window, basket)])
    },
  },
  {
    name: 'commit with a gift card',
    weight: 1,
    can: hasBasket,
    async run(window) {
      const basket = aBasket(window)
      const payments = await tendersFor(window, totalMinor(window, basket.lines), 1)
      await order(window, basket, 'commit with a gift card', (seller, from) =>
        window.terminal.selling.commit(seller, { ...from, payments }),
      )
    },
  },
  {
    name: 'commit with a voucher',
    writes: ['selling.commit'],
    weight: 2,
    can: hasBasket,
    async run(window) {
      const { terminal, recorder, random } = window
      const basket = aBasket(window)
      const vouchers = [
        random.pick(venue.vouchers),
        ...random.shuffled(venue.moreVouchers).slice(2 + random.below(2)),
      ]
      const quoted = await recorder.attempt('quote', { does: 'nothing-checked' }, () =>
        terminal.selling.quote({ basketId: basket.basketId, vouchers }),
      )
      if (quoted.outcome !== 'ok') return
      const payments = await splitFor(window, quoted.value.totalMinor)
      await order(window, basket, 'commit with a voucher', (seller, from) =>
        terminal.selling.commit(seller, { ...from, vouchers, payments }),
      )
    },
  },
  {
    name: 'sell for collection',
    writes: ['selling.commit'],
    weight: 1,
    can: hasBasket,
    async run(window) {
      const basket = aBasket(window)
      const payments = await splitFor(window, totalMinor(window, basket.lines))
      await order(window, basket, 'sell for collection', (seller, from) =>
        window.terminal.selling.commit(seller, {
          ...from,
          payments,
          collector: { customerName: 'Ada Collect' },
        }),
      )
    },
  },
  {
    name: 'sell at once',
    writes: ['selling.sellAtOnce'],
    weight: 5,
    run: window => sellAtOnce(window, something(window)),
  },
  {
    // These places are uncontested, so they are still available when delayed copies of the sale arrive.
    name: 'sell standing places at once',
    weight: 1,
    run: window => sellAtOnce(window, anyPlaces(window, 3)),
  },
  {
    name: 'reserve',
    writes: ['selling.reserve', 'audience.reserve'],
    weight: 2,
    can: hasBasket,
    async run(window) {
      const until = inSomeSeconds(window)
      await order(window, aBasket(window), 'reserve', (seller, from) =>
        window.terminal.selling.reserve(seller, { ...from, until }),
      )
    },
  },
  {
    name: 'begin to pay by card',
    writes: ['selling.beginPayment', 'audience.buy'],
    weight: 2,
    can: hasBasket,
    async run(window) {
      const basket = aBasket(window)
      const payments = await cardsFor(window, totalMinor(window, basket.lines))
      await order(window, basket, 'begin to pay by card', (seller, from) =>
        window.terminal.selling.beginPayment(seller, { ...from, payments }),
      )
    },
  },
  {
    name: 'settle',
    writes: ['selling.settle', 'orders.settleStep'],
    weight: 10,
    can: ({ unsettled }) => unsettled.length > 0,
    async run({ unsettled, random }) {
      const matter = unsettled.shift()
      // Retry or query the outcome, as a cashier would.
      await (random.next() < 0.4 ? matter?.again() : matter?.settle())
    },
  },
  {
    name: 'ask what became of it',
    weight: 4,
    can: ({ unsettled }) => unsettled.length > 0,
    async run({ unsettled }) {
      await unsettled.shift()?.settle()
    },
  },
] satisfies ChaosOperation[]

export async function sellAtOnce(window: ChaosWindow, wanted: PlaceSelection[]): Promise<void> {
  const { terminal, recorder } = window
  const { orderId } = newIds()
  const expectedMinor = priceMinor(window, wanted)
  const payments = expectedMinor > 0 ? await tendersFor(window, expectedMinor) : cash(0)
  const sell = async () => {
    const told = await recorder.attempt('sell at once', { does: 'make-order', orderId }, () =>
      terminal.selling.sellAtOnce(terminal.seller, { orderId, wanted, expectedMinor, payments }),
    )
    noteSale(window, orderId, told, sell)
  }
  await sell()
}

export function commit(window: ChaosWindow, basket: ChaosBasket): Promise<void> {
  const payments = cash(totalMinor(window, basket.lines))
  return order(window, basket, 'commit', (seller, from) =>
    window.terminal.selling.commit(seller, { ...from, payments }),
  )
}

/** Turns a basket into an order, in one of several ways. */
export async function order(
  window: ChaosWindow,
  basket: ChaosBasket,
  operation: string,
  make: (
    seller: ChaosWindow['terminal']['seller'],
    from: { basketId: string; orderId: string },
  ) => Promise<SaleReceipt>,
): Promise<void> {
  const { terminal, recorder } = window
  const { basketId, orderId } = basket
  const told = await recorder.attempt(operation, { does: 'make-order', orderId }, () =>
    make(terminal.seller, { basketId, orderId }),
  )
  if (told.outcome === 'refused' && laterPerhaps.includes(told.code)) return
  forget(window, basket)
  noteSale(window, orderId, told, () => order(window, basket, operation, make))
}

export function noteSale(
  window: ChaosWindow,
  orderId: string,
  told: RecordedOutcome<{ order: Order }>,
  again: () => Promise<void>,
): void {
  if (told.outcome === 'ok') remember(window, told.value.order)
  if (told.outcome === 'unknown')
    window.unsettled.push({ again, settle: () => settle(window, orderId, again) })
}

/** Queries an order's outcome. `ok` means that it was created, and `refused` that it never will be. */
async function settle(window: ChaosWindow, orderId: string, again: () => Promise<void>): Promise<void> {
  const { terminal, recorder } = window
  const told = await recorder.attempt('settle', { does: 'make-order', orderId }, async () => {
    const receipt = await terminal.selling.settle(orderId).catch(stillUnknown)
    if (!receipt) throw new Refusal('ORDER_ABANDONED', { orderId })
    return receipt
  })
  noteSale(window, orderId, told, again)
}
