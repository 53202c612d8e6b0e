import { useState } from 'react'
import { terminal } from '../../../transport'
import { TextField } from '../../../ui/field'
import { type ManualPage, useHelpTopic } from '../../../ui/help-topic'
import { ordersText } from '../../../ui/text/later'
import type { FormName } from '../rules/acts'
import { GiveUpForm, OtherDateForm } from './called-off-forms'
import { CollectForm } from './collect-form'
import { CorrectForm, TenderedForm } from './correction-forms'
import { GiftCardForm, ReturnCreditForm } from './credit-forms'
import { DepositForm } from './deposit-form'
import { type ActFormProps, Form } from './form'
import { MoneyBackForm, PaidBackForm } from './paid-back-form'
import { CancelInvoiceForm, ReleaseForm, ReprintForm, VoidForm } from './plain-forms'
import { RefundForm } from './refund-form'
import { ExtendForm, FewerForm, PartForm, PriceForm } from './reservation-forms'
import { SettleForm } from './settle-form'
import { runAndLeave } from './steps'
import { SwapForm } from './swap-form'

const finding = 'counter/after-the-sale#find-an-order'
const collecting = 'counter/after-the-sale#collect-or-change-a-reservation'
const exchanging = 'counter/after-the-sale#exchange-tickets'
const refunding = 'counter/after-the-sale#refund-or-void-an-order'
const correcting = 'counter/after-the-sale#reprint-a-lost-ticket'
const calledOff = 'counter/cancelling#refund-or-rebook-customers'

const forms: Record<FormName, [(props: ActFormProps) => React.ReactNode, ManualPage]> = {
  collect: [CollectForm, collecting],
  part: [PartForm, collecting],
  fewer: [FewerForm, collecting],
  price: [PriceForm, collecting],
  note: [NoteForm, finding],
  deposit: [DepositForm, collecting],
  settle: [SettleForm, collecting],
  'paid-back': [PaidBackForm, refunding],
  'money-back': [MoneyBackForm, calledOff],
  'gift-card': [GiftCardForm, calledOff],
  'return-credit': [ReturnCreditForm, 'counter/after-the-sale#return-gift-card-credit'],
  'other-date': [OtherDateForm, calledOff],
  'give-up': [GiveUpForm, calledOff],
  reprint: [ReprintForm, correcting],
  refund: [RefundForm, refunding],
  void: [VoidForm, refunding],
  correct: [CorrectForm, correcting],
  tendered: [TenderedForm, correcting],
  swap: [SwapForm, exchanging],
  extend: [ExtendForm, collecting],
  release: [ReleaseForm, collecting],
  'cancel-invoice': [CancelInvoiceForm, collecting],
}

/** The form for one action, with its inputs, a preview of its effect and a confirm button. */
export function ActForm({ name, ...props }: ActFormProps & { name: keyof typeof forms }) {
  const [Form, help] = forms[name]
  useHelpTopic(help)
  return <Form {...props} />
}

/** Edits the order's note, which is visible on every till. */
function NoteForm({ view: { order }, busy, onLeave }: ActFormProps) {
  const { orderId } = order
  const [seen] = useState(order.note ?? '')
  const [note, setNote] = useState(seen)
  const save = () =>
    runAndLeave(onLeave, { orderId, act: 'note', did: ordersText.note.did }, ids =>
      terminal.orders.setNote({ ...ids, note, seen }),
    )
  return (
    <Form title={ordersText.acts.note} confirm={ordersText.note.save} {...{ busy, onLeave }} onConfirm={save}>
      <TextField
        label={ordersText.note.name}
        hint={ordersText.note.hint}
        size="touch"
        dir="auto"
        maxLength={500}
        value={note}
        onValue={setNote}
      />
    </Form>
  )
}
