import type { FormName } from '../rules/acts'
import type { ActFormProps } from './act-form-props'
import { CollectForm } from './collect-form'
import { CorrectForm } from './correct-form'
import { DepositForm } from './deposit-form'
import { ExtendForm } from './extend-form'
import { NoteForm } from './note-form'
import { PaidBackForm } from './paid-back-form'
import { CancelInvoiceForm, ReleaseForm, VoidForm } from './plain-forms'
import { RefundForm } from './refund-form'
import { ReprintForm } from './reprint-form'
import { FewerForm, PartForm, PriceForm } from './reservation-forms'
import { SettleForm } from './settle-form'
import { SwapForm } from './swap-form'
import { TenderedForm } from './tendered-form'

const forms: Record<FormName, (props: ActFormProps) => React.ReactNode> = {
  collect: CollectForm,
  part: PartForm,
  fewer: FewerForm,
  price: PriceForm,
  note: NoteForm,
  deposit: DepositForm,
  settle: SettleForm,
  'paid-back': PaidBackForm,
  reprint: ReprintForm,
  refund: RefundForm,
  void: VoidForm,
  correct: CorrectForm,
  tendered: TenderedForm,
  swap: SwapForm,
  extend: ExtendForm,
  release: ReleaseForm,
  'cancel-invoice': CancelInvoiceForm,
}

/** The form of one act: what it needs to know, what it will do, and the button that does it. */
export function ActForm({ name, ...props }: ActFormProps & { name: keyof typeof forms }) {
  const Form = forms[name]
  return <Form {...props} />
}
