import type { GoodsLine, Order } from '#shared/orders/order'
import { type Booked, bookedAs, paidOutAs, total } from './entries'

const priceOf = (goods: readonly GoodsLine[]) =>
  total(goods.flatMap(({ priceMinor, extras = [] }) => [priceMinor, ...extras.map(tax => tax.amountMinor)]))

/** The order without its goods, and without refunds of goods or deposits. */
export function withoutGoods(order: Order): Order {
  const { goods = [] } = order
  if (goods.length === 0 && order.refunds.length === 0) return order
  const others = order.refunds.filter(({ isDeposit }) => !isDeposit)
  const refunds = others.map((refund, n) => {
    const isOfStep = (operationId: string | undefined) => operationId === refund.operationId
    // When a step's refund is split across several payment methods, the goods are refunded first.
    const earlier = others.slice(0, n).filter(other => isOfStep(other.operationId))
    const leftMinor =
      priceOf(goods.filter(line => isOfStep(line.returnedIn))) - total(earlier.map(item => item.amountMinor))
    return { ...refund, amountMinor: Math.max(0, refund.amountMinor - Math.max(0, leftMinor)) }
  })
  return { ...order, goods: [], totalMinor: order.totalMinor - priceOf(goods), refunds }
}

/** Sales or refunds other than tickets. `what` is a merchandise item's name, `gift-cards`, `donations` or `deposits`. */
interface GoodsEntry extends Booked {
  what: string
  pieces: number
  net: number
  /** The tax rate of a merchandise item. */
  rate?: number | undefined
  /** The item itself. `net` includes its added taxes. */
  line?: GoodsLine
}

/** The goods in a paid order. Each item is sold with the order, and may be returned in a later step. */
export function goodsEntries(order: Order): GoodsEntry[] {
  return (order.goods ?? []).flatMap(line => {
    const { kind, name = '', tax, returnedIn } = line
    const what = kind === 'gift' ? 'gift-cards' : kind === 'donation' ? 'donations' : name
    const rate = kind === 'gift' || kind === 'donation' ? undefined : (tax?.basisPoints ?? 0)
    const sold = {
      ...bookedAs(order, order.settledAt ?? order.startedAt),
      what,
      rate,
      line,
      pieces: 1,
      net: priceOf([line]),
    }
    const step = order.steps?.find(({ operationId }) => operationId === returnedIn)
    return step
      ? [sold, { ...bookedAs(order, step.at, returnedIn), what, rate, line, pieces: -1, net: -sold.net }]
      : [sold]
  })
}

/** The venue holds a deposit until it is refunded or its order is paid. */
export function depositEntries(order: Order, isPaid: boolean): GoodsEntry[] {
  const entry = (booked: Booked, net: number) => ({ what: 'deposits', pieces: 0, net, ...booked })
  const taken = order.payments.filter(({ isDeposit, status }) => isDeposit && status === 'captured')
  const returned = order.refunds.filter(({ isDeposit }) => isDeposit)
  const usedMinor =
    total(taken.map(payment => payment.amountMinor)) - total(returned.map(refund => refund.amountMinor))
  // The venue also holds any refund that is due for goods until it is paid out.
  const forTickets = withoutGoods(order).refunds
  const forGoods = order.refunds
    .filter(({ isDeposit }) => !isDeposit)
    .map((refund, n) => ({ ...refund, amountMinor: refund.amountMinor - (forTickets[n]?.amountMinor ?? 0) }))
    .filter(({ status, amountMinor }) => status && amountMinor > 0)
  return [
    ...forGoods.map(refund =>
      entry(bookedAs(order, refund.dueSince ?? refund.at, refund.operationId), refund.amountMinor),
    ),
    ...taken.map(payment =>
      entry(
        {
          ...bookedAs(order, payment.at, payment.takenIn),
          ...(payment.method === 'before' && { shift: undefined }),
        },
        payment.amountMinor,
      ),
    ),
    ...[...returned, ...forGoods]
      .filter(({ status }) => status !== 'due')
      .map(refund => entry(paidOutAs(order, refund), -refund.amountMinor)),
    ...(isPaid ? [entry(bookedAs(order, order.settledAt ?? order.startedAt), -usedMinor)] : []),
  ]
}
