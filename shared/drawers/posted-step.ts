import { isCancellingStep } from '../cancelling/called-off'
import { entriesOf, withEntries } from '../orders/entries'
import { balanceMinor } from '../orders/entries/balances'
import { type ExtraFlow, flowsOf, type GoodsFlow, goodsFlowsOf, type TicketFlow } from '../orders/flows'
import type { Order, Payment, Refund } from '../orders/order'
import { countsAsRevenue } from '../orders/order-states'
import { hasOwnMethod, traitsOf } from '../orders/payment-methods'
import { isThroughStripe } from '../orders/stripe-refunds'
import { rateOn } from '../orders/taxes'
import { sum, takingsMinor } from '../orders/worth'
import { movedMinor } from '../selling/cash'
import { amountOf, totalOf } from './figures'
import type { PostingFigures } from './posting'
import type { ShiftMark } from './shift-mark'

/** A sale, or a step on an order. */
export interface OrderChange {
  /** Absent if the order is new to the books. */
  before?: Order
  after: Order
  /** If absent, the change covers all steps that are not in `before`. */
  operationId?: string
}

type PostedMoney = PostingFigures['money'][number] & {
  roundingMinor: number
  reference: string | undefined
  isStripe: boolean
}

const isTaken = ({ status }: Payment) => status !== 'pending' && status !== 'declined'
const isPaid = ({ status }: Refund) => status !== 'due'

/** An order's payments and refunds, keyed by an id that is stable across its steps. */
function moneyIn(order: Order | undefined): Map<string, PostedMoney> {
  const { payments = [], refunds = [] } = order ?? {}
  const row = (id: string, of: Payment | Refund, way: 'in' | 'out'): [string, PostedMoney] => {
    const signed = (minor: number) => (way === 'in' ? minor : 0 - minor)
    const amounts = { amountMinor: signed(movedMinor(of)), roundingMinor: signed(of.roundingMinor ?? 0) }
    const { method, methodName, reference } = of
    return [
      `${way} ${id}`,
      {
        method,
        ...(methodName && { methodName }),
        reference,
        isStripe: isThroughStripe(of),
        way,
        count: 1,
        ...amounts,
      },
    ]
  }
  return new Map([
    ...payments.filter(isTaken).map(payment => row(payment.paymentId, payment, 'in')),
    ...payments
      .filter(({ status }) => status === 'refunded')
      .map(payment => row(payment.paymentId, payment, 'out')),
    ...refunds.filter(isPaid).map(refund => row(`refund ${refund.refundId}`, refund, 'out')),
  ])
}

function moneyMoved({ before, after }: OrderChange): PostedMoney[] {
  const known = moneyIn(before)
  return [...moneyIn(after)].flatMap(([id, now]): PostedMoney[] => {
    const was = known.get(id)
    if (!was) return now.amountMinor === 0 && now.roundingMinor === 0 ? [] : [now]
    if (was.method === now.method) return []
    const undone = { count: -1, amountMinor: 0 - was.amountMinor, roundingMinor: 0 - was.roundingMinor }
    return [{ ...was, ...undone }, now].map(entry => ({ ...entry, way: 'corrected' }))
  })
}

/**
 * The effect of a sale or step on the books.
 * @param isAdvance whether a performance starting at that time falls on a later business day
 */
export function figuresOf(change: OrderChange, isAdvance: (eventStart: string) => boolean): PostingFigures {
  const { before, operationId } = change
  const after = withEntries(change.after)
  const isSold = countsAsRevenue(after) && !(before && countsAsRevenue(before))
  const isMeant = (id: string) => (operationId ? id === operationId : !before?.operations.includes(id))
  const isNow = (flow: TicketFlow | GoodsFlow) =>
    !before || (flow.operationId ? isMeant(flow.operationId) : isSold)
  const flows = flowsOf(after).filter(isNow)
  const goods = goodsFlowsOf(after).filter(isNow)
  const moved = moneyMoved(change)
  // A refund that the customer donates to the venue moves no money.
  const money = moved.filter(({ method }) => method !== 'donation')
  const donated = moved.filter(entry => !money.includes(entry))
  const ofFlows = (part: 'feeMinor' | 'discountMinor') => sum(flows.map(({ worth }) => worth[part]))
  const isRebooked = (flow: TicketFlow) =>
    after.exchanges?.some(
      ({ operationId: id, lostIn }) => id === flow.operationId && lostIn && isCancellingStep(after, lostIn),
    )
  const figures = totalOf([
    {
      money: money.map(({ roundingMinor: _apart, reference: _listed, isStripe: _summed, ...moved }) => moved),
      inDrawer: drawerRows(money, after),
      tickets: flows
        .filter(({ quantity, worth }) => quantity !== 0 || worth.paidMinor !== 0)
        .map(flow => ticketRow(flow, isAdvance)),
      goods: donated.map(donation => ({
        kind: 'donation',
        isLeft: true,
        way: 'sold',
        count: 1,
        amountMinor: 0 - donation.amountMinor,
      })),
      taxes: taxRows(flows, after),
      feesMinor: ofFlows('feeMinor'),
      discountsMinor: ofFlows('discountMinor'),
      roundingMinor: sum(money.map(({ roundingMinor }) => roundingMinor)),
      rebookedMinor: sum(flows.filter(isRebooked).map(({ worth }) => worth.paidMinor)),
      vouchers: isSold ? after.discounts.filter(({ code }) => code !== undefined).length : 0,
    },
    ...goods.map(goodsFigures),
    ...[...flows, ...goods].flatMap(({ extras = [] }) => extras.map(extraFigures)),
  ])
  const stripeMinor = amountOf(money.filter(({ isStripe }) => isStripe))
  return {
    ...figures,
    ...(stripeMinor !== 0 && { stripeMinor }),
    heldMinor: heldMinor(after) - (before ? heldMinor(before) : 0),
  }
}

/** Only a void hands a cheque or voucher back. Any other refund leaves it in the drawer. */
const drawerRows = (money: readonly PostedMoney[], { status }: Order): PostingFigures['inDrawer'] =>
  money
    .filter(hasOwnMethod)
    .filter(({ way }) => way !== 'out' || status === 'void')
    .map(({ way, count, roundingMinor: _none, isStripe: _never, ...row }) => ({
      ...row,
      count: way === 'out' ? -count : count,
    }))

/** The money that the venue holds for the customer: deposits, charges for an unfinished sale, and refunds due. */
const heldMinor = (order: Order) => balanceMinor(entriesOf(order), 'credit', 'due')

function taxRows(flows: readonly TicketFlow[], order: Order): PostingFigures['taxes'] {
  return [...new Set(flows.map(({ line }) => rateOn(line, order)))].flatMap(basisPoints => {
    const worths = flows.filter(({ line }) => rateOn(line, order) === basisPoints).map(flow => flow.worth)
    const grossMinor = sum(worths.map(({ paidMinor, extrasMinor = [] }) => paidMinor - sum(extrasMinor)))
    return grossMinor === 0
      ? []
      : { basisPoints, grossMinor, taxMinor: sum(worths.map(worth => worth.taxMinor)) }
  })
}

function extraFigures(extra: ExtraFlow): Partial<PostingFigures> {
  const { name, amountMinor, baseMinor, includedMinor: taxMinor } = extra
  if (extra.kind === 'fee')
    return amountMinor === 0
      ? {}
      : { taxes: [{ basisPoints: extra.tax?.basisPoints ?? 0, grossMinor: amountMinor, taxMinor }] }
  const [taxableMinor, exemptMinor] = extra.isWaived ? [0, baseMinor] : [baseMinor, 0]
  return {
    addedTaxes: [{ account: extra.account, name, rate: extra.rate, taxableMinor, exemptMinor, amountMinor }],
  }
}

/** Gift cards are excluded from taxable gross amounts, because the goods they pay for are taxed. Donations are not taxed. */
function goodsFigures({ line, quantity, taxMinor }: GoodsFlow): Partial<PostingFigures> {
  const paidMinor = quantity * line.priceMinor
  const moved = { way: quantity > 0 ? 'sold' : 'back', count: 1, amountMinor: paidMinor } as const
  if (line.kind === 'gift') return { goods: [{ kind: 'gift-card', ...moved }] }
  if (line.kind === 'donation') return { goods: [{ kind: 'donation', ...moved }] }
  return {
    goods: [{ kind: 'article', articleId: line.articleId, ...moved }],
    taxes: [{ basisPoints: line.tax?.basisPoints ?? 0, grossMinor: paidMinor, taxMinor }],
  }
}

const ticketRow = (
  { line, quantity, worth }: TicketFlow,
  isAdvance: (eventStart: string) => boolean,
): PostingFigures['tickets'][number] => ({
  eventId: line.eventId,
  priceType: line.priceType,
  way: quantity > 0 ? 'sold' : 'back',
  ...(line.priceMinor === 0 && { isFree: true }),
  ...(isAdvance(line.eventStart) && { isAdvance: true }),
  ...(line.season && { isOfSeason: true }),
  count: Math.abs(quantity),
  amountMinor: takingsMinor(worth),
})

/** Returns the order with `shift` set on each payment and refund whose money moves in this step. */
export function withMoneyMarked({ before, after }: OrderChange, shift: ShiftMark): Order {
  const known = moneyIn(before)
  const isNew = (payment: Payment) =>
    isTaken(payment) && known.get(`in ${payment.paymentId}`)?.method !== payment.method
  return {
    ...after,
    payments: after.payments.map(payment => (isNew(payment) ? { ...payment, shift } : payment)),
    refunds: after.refunds.map(refund =>
      isPaid(refund) && !known.has(`out refund ${refund.refundId}`) ? { ...refund, shift } : refund,
    ),
  }
}

const waitingCash = (order?: Order) =>
  order?.payments.filter(payment => traitsOf(payment).isInDrawer && payment.status === 'pending').length ?? 0

/** Whether a step moves cash or takes anything else into the drawer, even while a card payment is pending. */
export const handlesCash = (change: OrderChange): boolean =>
  waitingCash(change.after) > waitingCash(change.before) ||
  moneyMoved(change).some(
    entry => entry.method === 'cash' || (entry.way === 'in' && traitsOf(entry).isInDrawer),
  )

/** Whether cash was accepted earlier alongside a card payment, and this step takes no other payment. */
export const settlesWaitingCash = ({ before, after }: OrderChange): boolean =>
  waitingCash(before) > 0 && after.payments.length === before?.payments.length
