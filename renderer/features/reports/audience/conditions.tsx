import { type KeyboardEvent, useEffect, useState } from 'react'
import { purposes } from '#shared/customers/profile'
import type { CustomerFilter } from '#shared/reports/audience'
import { Select } from '../../../ui/select'
import { format } from '../../../ui/text'
import { booksText, customersText, visitorsText } from '../../../ui/text/later'
import { typedSum } from '../rules/typed-sum'
import { moneyText } from '../rules/value-text'

const text = visitorsText.filter
const { headings } = booksText
const months = [1, 3, 6, 12, 18, 24, 36]

/** A filter field for the list. Each option sets some of the filter's `parts` and clears the others. */
interface Condition {
  label: string
  parts: readonly (keyof CustomerFilter)[]
  options: readonly { label: string; who: CustomerFilter }[]
}

const any = { label: text.any, who: {} }

export const byConsent: Condition = {
  label: text.consent,
  parts: ['consent'],
  options: [
    any,
    ...purposes.map(consent => ({ label: customersText.consent.purposes[consent], who: { consent } })),
  ],
}

export const byVisits: Condition = {
  label: headings.visits,
  parts: ['leastVisits', 'mostVisits', 'visit'],
  options: [
    any,
    { label: text.never, who: { mostVisits: 0 } },
    { label: text.once, who: { leastVisits: 1, mostVisits: 1 } },
    ...[1, 2, 3, 4, 5, 10, 20].map(leastVisits => ({
      label: text.atLeast(leastVisits),
      who: { leastVisits },
    })),
    { label: text.first, who: { visit: 'first' } },
  ],
}

export const byAbsence: Condition = {
  label: headings.lastVisit,
  parts: ['withinMonths', 'awayMonths'],
  options: months.map(awayMonths => ({ label: text.away(awayMonths), who: { awayMonths } })),
}

export const byLastVisit: Condition = {
  ...byAbsence,
  options: [
    any,
    ...months.map(withinMonths => ({ label: text.within(withinMonths), who: { withinMonths } })),
    ...byAbsence.options,
  ],
}

/** The label of the active option. */
const chosenOf = ({ parts, options }: Condition, who: CustomerFilter): string =>
  options.find(option => parts.every(part => option.who[part] === who[part]))?.label ?? text.fromLink

/** The conditions as text, for printouts and files, which have no filter fields. */
export const conditionsText = (who: CustomerFilter, currency: string): string[] => [
  ...[byConsent, byVisits, byLastVisit]
    .filter(one => chosenOf(one, who) !== text.any)
    .map(one => `${one.label}: ${chosenOf(one, who)}`),
  ...(who.leastSpentMinor ? [`${text.leastSpent} ${moneyText(who.leastSpentMinor, currency)}`] : []),
]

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
