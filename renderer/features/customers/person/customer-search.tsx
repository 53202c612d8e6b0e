import { useState } from 'react'
import type { BuyerName } from '#shared/orders/find-orders'
import { useCustomers } from '../../../stores/customers'
import { CustomerChoices, onChoiceKeys } from '../../../ui/customer-choices'
import { TextField } from '../../../ui/field'
import { buyerText } from '../../../ui/text'
import { failureSentence } from '../../../ui/text/failures'
import { customersText } from '../../../ui/text/later'

interface CustomerSearchProps {
  label: string
  /** Those who cannot be chosen. */
  without: readonly { username: string }[]
  /** Shown until something is typed. */
  offered?: readonly BuyerName[] | undefined
  onChoose(customer: BuyerName): void
  onClose(): void
}

/** Finds another customer. Enter chooses the first of those that are shown for the typed text. */
export function CustomerSearch({ label, without, offered = [], onChoose, onClose }: CustomerSearchProps) {
  const [typed, setTyped] = useState('')
  const { found, failure } = useCustomers(typed)
  const customers = (found?.customers ?? offered).filter(
    one => !without.some(own => own.username === one.username),
  )
  const [first] = customers
  return (
    <search
      className="grid grid-cols-1 gap-2"
      onKeyDown={event => {
        onChoiceKeys(event)
        if (event.key !== 'Escape') return
        event.preventDefault()
        onClose()
      }}
    >
      <TextField
        label={label}
        placeholder={buyerText.search}
        autoFocus
        autoComplete="off"
        maxLength={120}
        value={typed}
        onValue={setTyped}
        hint={found && !first && customersText.nobodyFits}
        error={failure === undefined ? undefined : failureSentence(failure).what}
        onKeyDown={({ key }) =>
          key === 'Enter' && first && (found?.text ?? '') === typed.trim() && onChoose(first)
        }
      />
      <CustomerChoices title={buyerText.found} customers={customers} onChoose={onChoose} />
    </search>
  )
}
