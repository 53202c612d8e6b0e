import { useEffect, useRef, useState } from 'react'
import type { BuyerName } from '#shared/orders/find-orders'
import { useCustomers } from '../../../stores/customers'
import { CustomerChoices, focusChoice, onChoiceKeys } from '../../../ui/customer-choices'
import { TextField } from '../../../ui/field'
import { buyerText } from '../../../ui/text'
import { failureSentence } from '../../../ui/text/failures'
import { customersText } from '../../../ui/text/later'

interface CustomerSearchProps {
  label: string
  /** Customers to exclude from the results. */
  without: readonly { username: string }[]
  /** Suggestions shown until the user types. */
  offered?: readonly BuyerName[] | undefined
  onChoose(customer: BuyerName): void
  onClose(): void
}

/** Enter selects the first result for the typed text. If the field is empty, Enter only moves the focus to the suggestions. */
export function CustomerSearch({ label, without, offered = [], onChoose, onClose }: CustomerSearchProps) {
  const [typed, setTyped] = useState('')
  const { found, failure } = useCustomers(typed)
  const customers = (found?.customers ?? offered).filter(
    one => !without.some(other => other.username === one.username),
  )
  const [first] = customers
  const root = useRef<HTMLElement>(null)
  // biome-ignore lint/correctness/useExhaustiveDependencies: the list grows downwards, perhaps below the window's edge
  useEffect(() => void root.current?.scrollIntoView({ block: 'nearest' }), [customers.length])
  return (
    <search
      ref={root}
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
        onKeyDown={event => {
          if (event.key !== 'Enter' || !first) return
          event.preventDefault()
          if (typed.trim() === '') focusChoice(root.current, 1)
          else if (found?.text === typed.trim()) onChoose(first)
        }}
      />
      <CustomerChoices title={buyerText.found} customers={customers} onChoose={onChoose} />
    </search>
  )
}
