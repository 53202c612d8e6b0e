import { newId } from '#shared/base/ids'
import type { WantedPiece } from '#shared/codes/goods-contract'
import { restMinor } from '#shared/orders/deposits'
import type { Order } from '#shared/orders/order'
import {
  dueBackMinor,
  goodsMinor,
  keptLines,
  refundableMinor,
  withLinesInstead,
} from '#shared/orders/order-rules'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { formatVersions } from '../../data/keyspace/format-versions'
import type { Random } from '../../services/demo/venue/random'
import type { CollectionTender } from '../../services/selling/changes'
import { placeOf } from '../../services/selling/changes/refunds'
import { newSale, type TestTerminal } from './terminal'

/* Random sales in three currencies, for the independent report check. Each currency has three events named after it. */

export const currencies = ['EUR', 'CHF', 'JPY']
const priceTypes = ['adult', 'child', 'carer']
const vouchers = {
  TENTH: { discount: { kind: 'percentage', basisPoints: 1_000 } },
  FIX10: { discount: { kind: 'set-price', priceMinor: 10_00 } },
  TOOMUCH: { discount: { kind: 'amount', amountMinor: 70_00 } },
  FIRST: {
    discount: { kind: 'percentage', basisPoints: 3_333 },
    eventIds: currencies.map(code => `${code}0`),
  },
} as const

const articles = currencies.flatMap(currency =>
  [700, 1_900, 0].map((basisPoints, n) => ({
    articleId: `${currency}-${n}`,
    name: `Article ${n}`,
    priceMinor: 3_33 * (n + 1),
    currency,
    ...(basisPoints > 0 && { tax: { name: 'VAT', basisPoints } }),
  })),
)

/** The writes that create a venue's events, merchandise, vouchers and gift cards. */
export function tradingVenue(random: Random) {
  const { event, area, ticketType, voucher, gift, config } = keyspace
  const start = new Date(Date.now() + 400 * 86_400_000).toISOString()
  const eventOps = (currency: string, eventId: string) => {
    const words = {
      name: eventId,
      slug: eventId,
      description: '',
      location: 'Hall',
      type: 'Play',
      venueId: 'house',
    }
    const prices = priceTypes.map(priceType => ({
      priceType,
      name: priceType,
      priceMinor: priceType === 'carer' ? 0 : 5_00 + random.below(40_00),
    }))
    return [
      put(event.key(eventId), event.encode({ ...words, eventId, start, currency, status: 'on-sale' })),
      put(
        area.key(eventId, 'all'),
        area.encode({ kind: 'general-admission', eventId, areaId: 'all', name: 'All', capacity: 300 }),
      ),
      put(
        ticketType.key(eventId, 'all'),
        ticketType.encode({
          eventId,
          type: 'all',
          name: 'All',
          rank: 0,
          sells: { by: 'area', areaId: 'all' },
          state: 'on-sale',
          prices,
        }),
      ),
    ]
  }
  return [
    ...currencies.flatMap(currency => [
      ...[0, 1, 2].flatMap(n => eventOps(currency, currency + n)),
      put(gift.key(currency), gift.encode({ balanceMinor: 1e8, issuedMinor: 1e8, currency })),
    ]),
    put(config.level.key(), config.level.encode({ level: formatVersions.goods })),
    put(config.articles.key(), config.articles.encode({ articles })),
    ...Object.entries(vouchers).map(([name, terms]) =>
      put(voucher.key(name), voucher.encode({ name, uses: 0, ...terms })),
    ),
  ]
}

async function holdSome({ selling, seller }: TestTerminal, random: Random, currency: string) {
  const wanted = Array.from({ length: 1 + random.below(3) }, () => ({
    pick: 'any' as const,
    eventId: currency + random.below(3),
    count: 1 + random.below(3),
    ticketType: 'all',
    priceType: random.pick(priceTypes),
  }))
  const ids = newSale()
  return { ...ids, lines: (await selling.hold(seller, { ...ids, wanted })).stored.lines }
}

function tenders(
  random: Random,
  dueMinor: number,
  code: string,
): Exclude<CollectionTender, { method: 'transfer' }>[] {
  const part = random.pick([0, 0, random.below(dueMinor + 1)])
  const other = random.pick([{ method: 'card' }, { method: 'gift', code }] as const)
  const cash = { method: 'cash' as const, amountMinor: dueMinor - part, tenderedMinor: 1_000_00 }
  return part > 0 ? [{ ...other, amountMinor: part }, cash] : [cash]
}

function someGoods(random: Random, currency: string): WantedPiece[] {
  return Array.from({ length: 1 + random.below(3) }, (): WantedPiece => {
    const { articleId, priceMinor } = random.pick(articles.filter(article => article.currency === currency))
    return random.below(3) === 0
      ? { kind: 'gift', code: newId(), priceMinor }
      : { kind: 'article', articleId, priceMinor }
  })
}

/** Sells or reserves something. */
export async function sellSome(till: TestTerminal, random: Random): Promise<Order> {
  const { selling, seller } = till
  const currency = random.pick(currencies)
  const goods = random.below(3) === 0 ? someGoods(random, currency) : undefined
  if (goods && random.below(4) === 0) {
    const payments = tenders(random, goodsMinor(goods), currency)
    return (await selling.sellGoods(seller, { orderId: newId(), goods, currency, payments })).order
  }
  const { lines, ...ids } = await holdSome(till, random, currency)
  const usable = Object.keys(vouchers).filter(
    code => code !== 'FIRST' || lines.some(line => line.eventId.endsWith('0')),
  )
  const sale = { ...ids, goods, vouchers: random.shuffled(usable).slice(0, random.below(3)) }
  const way = random.below(7)
  const until = '2999-01-01T00:00:00Z'
  const to = { name: 'A School', street: 'Lane 1', postalCode: '1010', city: 'Town', country: 'AT' }
  if (way === 0) return (await selling.reserve(seller, { ...sale, until })).order
  if (way === 1) return (await selling.invoice(seller, { ...sale, to, dueAt: until })).order
  const payments = tenders(random, (await selling.quote(sale)).totalMinor + goodsMinor(goods), currency)
  return (await selling.commit(seller, { ...sale, payments })).order
}

/** Pays a deposit or the balance on a reservation or invoice. */
function paySome({ selling, seller }: TestTerminal, random: Random, order: Order): Promise<Order> {
  const step = { orderId: order.orderId, operationId: newId() }
  const amountMinor = random.below(restMinor(order) + 1) >> 1
  return amountMinor > 0 && random.below(3) > 0
    ? selling.deposit(seller, {
        ...step,
        payments: [{ method: 'cash', amountMinor, tenderedMinor: 1_000_00 }],
      })
    : selling.collect(seller, { ...step, payments: [{ method: 'transfer', amountMinor: restMinor(order) }] })
}

/** Performs a random operation on an order. */
export async function changeSomehow(till: TestTerminal, random: Random, order: Order): Promise<Order> {
  const { selling, seller } = till
  const step = { orderId: order.orderId, operationId: newId() }
  const some = random.shuffled(keptLines(order)).slice(0, 1 + random.below(3))
  const what = random.pick(['refund', 'exchange', 'exchange', 'cancel', 'void', 'correct'])
  const to = { method: 'cash' } as const
  if (dueBackMinor(order) > 0 && random.below(2) === 0) return selling.paidBack(seller, step)
  const kept = order.goods?.findIndex(({ returnedIn }) => !returnedIn) ?? -1
  const goods = kept >= 0 && random.below(2) === 0 ? [kept] : []
  if (order.status === 'sold' && goods.length > 0 && what === 'cancel')
    return selling.refund(seller, { ...step, to, places: [], goods, amountMinor: 0 })
  if (!some[0]) return order
  if (what === 'cancel') return selling.refundEvent(seller, { ...step, eventId: some[0].eventId })
  if (order.status === 'reserved') return paySome(till, random, order)
  const payment = order.payments.find(({ method }) => method === 'cash' || method === 'card')
  if (what === 'correct' && payment)
    return selling.correctPayment(seller, {
      ...step,
      paymentId: payment.paymentId,
      method: random.pick(['cash', 'card'] as const),
    })
  if (what === 'void' && order.refunds.length === 0 && !order.exchanges) return selling.void(seller, step)
  if (what !== 'exchange') {
    const worthMinor = refundableMinor(order, some)
    return selling.refund(seller, {
      ...step,
      to,
      places: some.map(placeOf),
      goods,
      amountMinor: random.pick([worthMinor, random.below(worthMinor + 1)]),
    })
  }
  const { basketId, lines } = await holdSome(till, random, order.currency)
  const dueMinor = withLinesInstead(order, some, lines).totalMinor - order.totalMinor
  const payments = dueMinor > 0 ? tenders(random, dueMinor, order.currency) : []
  return selling.exchange(seller, { ...step, to, from: some.map(placeOf), basketId, payments })
}
