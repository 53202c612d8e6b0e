import { lostMoney } from '#shared/backups/lost-money'
import { merged } from '#shared/drawers/figures'
import type { Posting } from '#shared/drawers/posting'
import type { Order } from '#shared/orders/order'
import { madeAt } from '#shared/orders/order-rules'
import { isThroughStripe } from '#shared/orders/stripe-refunds'
import type { ReplicaState } from '../../../data/replica'
import { takenAt } from '../../selling'
import { parsed } from './numbers'
import { lostSteps, type OrderStates } from './records'

/** The origin of a recovery's posting. If several steps share the posting, the first step that moved money is used. */
export function originOf(states: OrderStates): NonNullable<Posting['origin']> {
  const { before, after } = states
  const { payments, refunds } = lostMoney(states)
  const money = [...payments, ...refunds]
  const steps = lostSteps(states)
  const isSale = !before && payments.some(({ paymentId }) => paymentId.startsWith(`${after.orderId}.`))
  const step = isSale
    ? undefined
    : (steps.find(({ at }) => money.some(payment => payment.at === at)) ??
      steps.findLast(({ shift }) => shift))
  const { by: actor = after.seller, action = 'sale', at = madeAt(after) } = step ?? {}
  const numbers = parsed([...new Set(money.flatMap(({ receipt }) => receipt ?? []))])
  return { actor, action, at, receipts: numbers.map(({ terminalId, n }) => ({ terminalId, receipt: n })) }
}

/** An order's card-terminal payments and refunds that are missing from the accounts. */
export function lostCards(state: ReplicaState, { before, after }: OrderStates) {
  const cardsOf = ({ payments, refunds }: Order, sign: number) =>
    [
      ...payments.filter(({ status }) => status === 'captured' || status === 'refund-due'),
      ...refunds.flatMap(refund =>
        refund.status === 'due' ? [] : { ...refund, amountMinor: -refund.amountMinor },
      ),
    ]
      .filter(money => money.method === 'card' && money.receipt && !isThroughStripe(money))
      .map(payment => ({
        ...takenAt(state, payment),
        at: payment.at,
        amountMinor: sign * payment.amountMinor,
      }))
  const all = [...cardsOf(after, 1), ...(before ? cardsOf(before, -1) : [])]
  return merged(all, ['amountMinor'], payment => `${payment.terminalId} ${payment.at}`).filter(
    payment => payment.amountMinor !== 0,
  )
}
