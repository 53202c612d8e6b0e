import { amountOf } from '#shared/drawers/figures'
import { useSupervisor } from '../../../stores/approvals'
import { useIsEnabled } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { drawGiftCode } from '../../../ui/draw-code'
import { laterText, ordersText } from '../../../ui/text/later'
import { newCardMinor } from './called-off-acts'
import { type ActFormProps, Form } from './form'
import { Parts } from './refund-parts'
import { runAndLeave } from './steps'

const text = ordersText.credit

/** Issues one new gift card for everything that a cancellation or postponement has refunded or made due. */
export function GiftCardForm({ view, busy, onLeave }: ActFormProps) {
  const { orderId, currency } = view.order
  const [minor, creditMinor] = [newCardMinor(view), view.automaticCreditMinor]
  function issue() {
    const code = drawGiftCode()
    const did = laterText.cancellingText.window.gaveGift(minor, currency)
    runAndLeave(onLeave, { orderId, act: 'gift-card', did, next: code }, ids =>
      terminal.cancelling.toGiftCard({ ...ids, code, creditMinor }),
    )
  }
  return (
    <Form
      title={ordersText.acts['gift-card']}
      confirm={text.issue(minor, currency)}
      {...{ busy, onLeave }}
      onConfirm={issue}
    >
      <p className="text-ink-soft">
        {text.insteadOfMoney} {creditMinor ? text.includes(creditMinor, currency) : ''}
      </p>
    </Form>
  )
}

/** Makes unspent gift card credit due again, to the original payment methods. */
export function ReturnCreditForm({ view: { order, returnableCredit = [] }, busy, onLeave }: ActFormProps) {
  const { orderId, currency } = order
  const amountMinor = amountOf(returnableCredit)
  const isEnabled = useIsEnabled('entries')
  const supervisor = useSupervisor('credit-returned')
  const confirm = () =>
    runAndLeave(onLeave, { orderId, act: 'return-credit', did: text.did(amountMinor, currency) }, async ids =>
      terminal.orders.returnCredit({ ...ids, amountMinor, approval: await supervisor.approve(orderId) }),
    )
  return (
    <Form
      title={ordersText.acts['return-credit']}
      confirm={text.takeBack(amountMinor, currency)}
      disabled={!isEnabled}
      {...{ busy, onLeave, ...(isEnabled && { supervisor }) }}
      onConfirm={confirm}
    >
      <p className="text-ink-soft">{isEnabled ? text.becomesDue : text.needsFormatVersion}</p>
      <Parts parts={returnableCredit.map((part, n) => ({ ...part, id: String(n) }))} currency={currency} />
    </Form>
  )
}
