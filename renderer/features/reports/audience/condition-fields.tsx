import { useEffect, useState } from 'react'
import { typedMinor } from '#shared/base/money'
import type { CustomerFilter } from '#shared/reports/audience'
import { MoneyField } from '../../../ui/money-field'
import { Select } from '../../../ui/select'
import { format } from '../../../ui/text'
import { visitorsText } from '../../../ui/text/later'
import { type Condition, chosenOf } from './conditions'

interface FieldProps {
  who: CustomerFilter
  onWho(who: CustomerFilter): void
}

export function ConditionField({ condition, who, onWho }: FieldProps & { condition: Condition }) {
  const { label, parts, options } = condition
  const chosen = chosenOf(condition, who)
  const labels = new Set([...options.map(option => option.label), chosen])
  const cleared = { ...who, ...Object.fromEntries(parts.map(part => [part, undefined])) }
  return (
    <Select
      label={label}
      value={chosen}
      options={[...labels].map(value => ({ value, label: value }))}
      onValue={value => onWho({ ...cleared, ...options.find(option => option.label === value)?.who })}
    />
  )
}

/** The amount counts on Enter, or when the field is left. */
export function SpendField({ currency, who, onWho }: FieldProps & { currency: string }) {
  const text = visitorsText.filter
  const inForce = who.leastSpentMinor ? format.amountText(who.leastSpentMinor, currency) : ''
  const [typed, setTyped] = useState(inForce)
  const [refused, setRefused] = useState<string>()
  useEffect(() => setTyped(inForce), [inForce])
  const take = () => {
    const minor = typed.trim() === '' ? 0 : typedMinor(typed, currency)
    if (minor === undefined) setRefused(typed)
    else if (typed !== inForce) onWho({ ...who, leastSpentMinor: minor || undefined })
  }
  return (
    <MoneyField
      label={text.leastSpent}
      currency={currency}
      value={typed}
      error={typed === refused ? text.badAmount : undefined}
      onValue={setTyped}
      onBlur={take}
      onKeyDown={({ key }) => key === 'Enter' && take()}
    />
  )
}
