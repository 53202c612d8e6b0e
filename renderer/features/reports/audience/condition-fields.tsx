import { type KeyboardEvent, useEffect, useState } from 'react'
import type { CustomerFilter } from '#shared/reports/audience'
import { Select } from '../../../ui/select'
import { format } from '../../../ui/text'
import { visitorsText } from '../../../ui/text/later'
import { typedSum } from '../rules/typed-sum'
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

/** The minimum spend field. Its value is applied on Enter, on blur and when `take` is called. */
export function useSpendField({ who, onWho }: FieldProps, currency: string) {
  const text = visitorsText.filter
  const inForce = currency && who.leastSpentMinor ? format.amountText(who.leastSpentMinor, currency) : ''
  const [typed, setTyped] = useState(inForce)
  const [refused, setRefused] = useState<string>()
  useEffect(() => setTyped(inForce), [inForce])
  /** @returns the conditions including the typed amount, or undefined if the amount is invalid */
  function take(): CustomerFilter | undefined {
    const minor = typedSum(typed.trim() || '0', currency)
    if (minor === undefined) return void setRefused(typed)
    const next = { ...who, leastSpentMinor: minor || undefined }
    if (next.leastSpentMinor !== who.leastSpentMinor) onWho(next)
    return next
  }
  const field = {
    label: text.leastSpent,
    currency,
    value: typed,
    error: typed === refused ? text.badAmount : undefined,
    onValue: setTyped,
    onBlur: take,
    onKeyDown: ({ key }: KeyboardEvent) => key === 'Enter' && take(),
  }
  return { field, take }
}
