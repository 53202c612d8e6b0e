import type { Refusal } from '#shared/contract/refusals'
import type { BuyerName } from '#shared/orders/find-orders'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { KeyedButton } from '../../../ui/keyed-button'
import { buyerText } from '../../../ui/text'
import { failureSentence } from '../../../ui/text/failures'
import { customersText } from '../../../ui/text/later'

interface MergeQuestionProps {
  double: BuyerName
  question: Refusal<'MERGE_UNCONFIRMED'>
  onConfirm(): void
  onClose(): void
}

/** Confirms a merge with a registered account. *Cancel* has the focus, so that a second Enter cannot confirm by accident. */
export function MergeQuestion({ double, question, onConfirm, onClose }: MergeQuestionProps) {
  const { what, next } = failureSentence(question)
  return (
    <fieldset
      className="wrap-anywhere grid min-w-0 grid-cols-1 gap-2"
      onKeyDown={event => {
        if (event.key !== 'Escape') return
        event.preventDefault()
        onClose()
      }}
    >
      <legend className="mb-2 text-label">
        <bdi>{double.name}</bdi>
      </legend>
      <Callout tone="warn" title={what}>
        {next}
      </Callout>
      <div className="flex flex-wrap gap-2">
        <KeyedButton size="small" keys="Alt+Y" onPress={onConfirm}>
          {customersText.doubles.confirm}
        </KeyedButton>
        <Button size="small" keys="Esc" autoFocus onClick={onClose}>
          {buyerText.cancel}
        </Button>
      </div>
    </fieldset>
  )
}
