import { expect, it } from 'vitest'
import { allEnglish } from '#shared/domain/house-languages'
import type { Order } from '#shared/domain/order'
import { put } from '../cluster/txn'
import { seededRandom } from '../demo/random'
import { keyspace } from '../keyspace'
import { systemClock } from '../services/clock'
import { invoicePaper, receiptPaper } from '../services/paper/documents/bill'
import { houseForEachTest } from '../testing/house-for-each-test'
import { quietLog } from '../testing/log'
import { changeSomehow, sellSome, tradingHouse } from '../testing/random-trade'
import { checkFigures } from '.'
import { ticketEntries, total } from './entries'
import { includedTax } from './figures'

const house = houseForEachTest()
const seeds = Array.from({ length: Number(process.env.BOOK_SEEDS ?? 3) }, (_, n) => n + 1)

/** Five days at two tills, each day with another tax, fee and rounding. */
async function trade(seed: number): Promise<Order[]> {
  const random = seededRandom(seed)
  let day = 0
  const clock = { ...systemClock, now: () => Date.now() + day * 86_400_000 }
  await house.keys.txn({ compare: [], success: tradingHouse(random) })
  const tills = [await house.start('T01', { clock }), await house.start('T02', { clock })]
  const orders = new Map<string, Order>()
  for (; day < 5; day++) {
    const tax = { name: 'VAT', basisPoints: random.pick([700, 810, 1_900]) }
    const fee = { name: 'Fee', perTicketMinor: random.pick([75, 100]), currency: random.pick(['EUR', 'CHF']) }
    const { selling } = keyspace.config
    await house.keys.txn({
      compare: [],
      success: [
        put(selling.key(), selling.encode({ holdTtlMs: 60_000, tax, fee, roundsEuro: day % 2 === 0 })),
      ],
    })
    for (let step = 0; step < 30; step++) {
      const till = random.pick(tills)
      await till.caughtUp()
      const order = await (step % 3 === 0
        ? sellSome(till, random)
        : changeSomehow(till, random, random.pick([...orders.values()])))
      orders.set(order.orderId, order)
    }
  }
  return [...orders.values()]
}

const minorOf = ({ amount }: { amount: string }) =>
  Number(amount.replace(/\D/g, '')) * (amount.startsWith('−') ? -1 : 1)

it.each(seeds)(
  'finds every figure of reports, summaries, receipts and invoices again in random trade (seed %i)',
  async seed => {
    const orders = await trade(seed)
    const { differences, figures } = await checkFigures(house.keys, quietLog)
    expect(differences).toEqual([])
    expect(figures).toBeGreaterThan(300)

    const papers = orders.flatMap(order =>
      [receiptPaper, invoicePaper].flatMap(paperOf => {
        const paper = paperOf(order, {
          name: 'House',
          timeZone: 'UTC',
          accent: '',
          language: 'en' as const,
          languages: allEnglish,
        })
        return paper ? { order, paper } : []
      }),
    )
    for (const { order, paper } of papers) {
      const grossMinor = minorOf(paper.total)
      const taxMinor = includedTax(grossMinor, order.taxes[0]?.basisPoints ?? 0)
      const lines = (names: RegExp) =>
        total(paper.settlement.filter(({ name }) => names.test(name)).map(minorOf))
      expect(total([...paper.items, ...paper.sums.slice(1)].map(minorOf))).toBe(grossMinor)
      expect(paper.taxes.map(minorOf)).toEqual([taxMinor, grossMinor - taxMinor])
      if (order.status !== 'sold') continue
      const roundedMinor = total(order.payments.map(({ roundingMinor = 0 }) => roundingMinor))
      expect(lines(/^(?!Change|Cash rounding)/) - lines(/^Change/) - roundedMinor).toBe(
        total(ticketEntries(order).map(({ kept }) => kept)),
      )
      if (order.currency === 'CHF') expect(lines(/^Change/) % 5).toBe(0)
    }
  },
)

it('names the order because of which a figure differs', async () => {
  const till = await house.start('T01')
  const random = seededRandom(1)
  await house.keys.txn({ compare: [], success: tradingHouse(random) })
  await till.caughtUp()
  const orders: Order[] = []
  while (orders.length < 6) orders.push(await sellSome(till, random))
  const order = orders.findLast(own => own.status === 'sold') as Order
  // A refund without a ticket: the ticket-based reports miss it.
  const refund = {
    refundId: 'r',
    operationId: 'r',
    method: 'cash' as const,
    amountMinor: 7,
    lines: [],
    at: order.startedAt,
    by: 'ines',
    reason: '',
  }
  const store = (value: Order) =>
    house.keys.txn({
      compare: [],
      success: [put(keyspace.order.key(order.orderId), keyspace.order.encode(value))],
    })
  await store({ ...order, refunds: [refund] })
  const { differences } = await checkFigures(house.keys, quietLog).finally(() => store(order))
  expect(differences[0]).toMatchObject({
    report: 'overview',
    column: 'refunds',
    says: 0,
    right: -7,
    orders: [order.number],
  })
})
