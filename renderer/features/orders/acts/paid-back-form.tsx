import { dueCalledOff } from '#shared/cancelling/called-off'
import { amountOf } from '#shared/drawers/figures'
import { dueWay, mustChooseRefund, owedBy, thirdPartyOf } from '#shared/orders/payment-methods'
import { dueFromShops } from '#shared/orders/shop-money'
import { isThroughStripe } from '#shared/orders/stripe-refunds'
import { payoutOf, wayBack } from '#shared/orders/way-back'
import { useSupervisor } from '../../../stores/approvals'
import { drivesCards } from '../../../stores/card-terminal'
import { inCash } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { ordersText } from '../../../ui/text/later'
import { methodNamed } from '../../../ui/text/method-names'
import { type ActFormProps, Form } from './form'
import { stripeSentences } from './money-back'
import { AgencyWarning, Parts, StripeNotes } from './refund-parts'
import { runAndLeave, withStoredCode } from './steps'
import { useWayBack } from './use-way-back'

/**
 * A separate action pays cancellation refunds to the original payment method, so this form defaults to a different method
 * for them.
 */
export const PaidBackForm = (props: ActFormProps) => (
  <MoneyBackForm {...props} wantsOtherWay={dueCalledOff(props.view.order).length > 0} />
)

/** Pays a refund that is due. It uses the original payment method, or another method with supervisor approval. */
export function MoneyBackForm({
  view: { order },
  busy,
  onLeave,
  wantsOtherWay = false,
}: ActFormProps & { wantsOtherWay?: boolean }) {
  const { orderId, currency } = order
  const due = order.refunds.filter(({ status }) => status === 'due')
  const isUnknown = !due.every(dueWay)
  const back = useWayBack(
    due.map(refund => ({ to: wayBack(refund), amountMinor: refund.amountMinor })),
    currency,
    {
      wantsOtherWay,
      mustChoose: isUnknown || mustChooseRefund(due),
      thirdParty: thirdPartyOf(order),
      paid: [...order.payments, ...due],
      isDue: true,
      isStripe: due.some(({ stripe }) => stripe),
    },
  )
  const shop = dueFromShops(order)[0]?.shop
  const { way, to } = back
  const onlyBefore = !wantsOtherWay && isUnknown
  const { isOtherWay, ...payout } = payoutOf(order, due, way, onlyBefore)
  const diverted = back.isUnchosen ? [] : payout.diverted
  const supervisor = useSupervisor('paid-back', { isOtherWay })
  const parts = [
    ...order.payments
      .filter(({ status }) => status === 'refund-due')
      .map(({ paymentId, method, amountMinor, stripe }) => ({ id: paymentId, method, amountMinor, stripe })),
    ...due.map(refund => {
      const { refundId: id, amountMinor, stripe } = refund
      const method = way && diverted.includes(refund) ? way : owedBy(refund)
      return {
        id,
        method,
        stripe,
        amountMinor: method === 'cash' ? inCash(amountMinor, currency) : amountMinor,
      }
    }),
  ]
  const toStripe = parts.filter(isThroughStripe)
  const cardMinor = amountOf(parts.filter(({ method, stripe }) => method === 'card' && !stripe))
  const isSent = cardMinor > 0 && drivesCards() && !(to?.method === 'card' && to.reference)
  const cashMinor = amountOf(parts.filter(({ method }) => method === 'cash'))
  const next = [
    cashMinor > 0 && ordersText.handOut(cashMinor, currency),
    isSent && ordersText.toDrivenCard(cardMinor, currency),
    ...stripeSentences(order, toStripe),
  ]
  const [method, another] = new Set(parts.map(part => part.method))
  const deed =
    method && !another
      ? ordersText.confirm.refund(amountOf(parts), currency, methodNamed(method))
      : ordersText.confirm[way && diverted.length > 0 ? 'inTheseWays' : 'asPaid'](amountOf(parts), currency)
  const confirm = () =>
    runAndLeave(
      onLeave,
      {
        orderId,
        act: 'paid-back',
        did:
          method === 'donation' && !another
            ? ordersText.did.refund(amountOf(parts), currency, methodNamed(method))
            : ordersText.did['paid-back'],
        next: next.filter(Boolean).join(' ') || undefined,
      },
      async ids =>
        terminal.orders.paidBack({
          ...ids,
          approval: await supervisor.approve(orderId),
          ...(onlyBefore && { onlyBefore }),
          to: to && (await withStoredCode(to)),
        }),
    )
  return (
    <Form
      title={wantsOtherWay ? ordersText.payOtherWay : ordersText.acts['paid-back']}
      confirm={back.isUnchosen ? ordersText.confirm.chooseWay : deed}
      disabled={back.isCodeMissing || back.isUnchosen}
      {...{ busy, supervisor, onLeave }}
      onConfirm={confirm}
    >
      <AgencyWarning order={order} parts={way && way === thirdPartyOf(order) ? parts : []} />
      <Parts parts={parts} currency={currency} />
      {due.length > 0 && (
        <>
          {back.choices}
          {back.referenceField}
        </>
      )}
      <StripeNotes order={order} parts={toStripe} />
      {shop && (
        <Callout tone="warn" title={ordersText.dueFromShop(shop)}>
          {ordersText.confirmBeforeShop}
        </Callout>
      )}
      {!shop && cardMinor > 0 && !drivesCards() && (
        <Callout tone="warn" title={ordersText.toCardFirst(cardMinor, currency)}>
          {ordersText.countsHere}
        </Callout>
      )}
    </Form>
  )
}
