import { type FocusEvent, useState } from 'react'
import { languageNames, languages } from '#shared/base/language'
import { personFields } from '#shared/customers/records-contract'
import { TextField } from '../../ui/field'
import { Select } from '../../ui/select'
import { buyerText } from '../../ui/text'
import { customersText as text } from '../../ui/text/later'
import type { FormProblems } from '../../ui/use-form'

export type Contact = Record<'name' | 'email' | 'phone' | 'language', string>

const languageOptions = [
  { value: '', label: text.venueLanguage },
  ...languages.map(value => ({ value, label: languageNames[value] })),
]

/** @param stored values that are accepted as they are, although an import or another release wrote them differently */
export function contactProblems(draft: Contact, stored?: Contact): FormProblems {
  const sentences = { name: buyerText.nameMissing, email: buyerText.badEmail, phone: buyerText.badPhone }
  const isWrong = (field: keyof typeof sentences) =>
    draft[field] !== stored?.[field] && !personFields.shape[field].safeParse(draft[field].trim()).success
  return Object.fromEntries(
    Object.entries(sentences).filter(([field]) => isWrong(field as keyof typeof sentences)),
  )
}

/** Who a customer is, and how to reach them. */
export function ContactFields(props: {
  draft: Contact
  problems: FormProblems
  onChange(part: Partial<Contact>): void
  emailHint?: string | undefined
  autoFocus?: boolean
}) {
  const { draft, problems, onChange, emailHint, autoFocus = false } = props
  // The name that was searched for is only an offer: typing replaces it.
  const [offered] = useState(draft.name)
  const selectIfFirst = ({ target }: FocusEvent<HTMLInputElement>) =>
    autoFocus && target.value === offered && target.select()
  const field = (name: keyof Contact) => ({
    name,
    label: text.fields[name],
    value: draft[name],
    onValue: (value: string) => onChange({ [name]: value }),
  })
  return (
    <div className="grid grid-cols-2 gap-2.5">
      <TextField
        {...field('name')}
        error={problems.name}
        dir="auto"
        maxLength={120}
        autoFocus={autoFocus}
        onFocus={selectIfFirst}
      />
      <TextField
        {...field('email')}
        error={problems.email}
        hint={emailHint}
        inputMode="email"
        maxLength={254}
      />
      <TextField {...field('phone')} error={problems.phone} type="tel" maxLength={40} />
      <Select {...field('language')} options={languageOptions} />
    </div>
  )
}
