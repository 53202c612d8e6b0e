import type { ReactNode } from 'react'
import { folded } from '#shared/base/folded'
import type { HallRow } from '#shared/halls/contract'
import { licensedCapacity } from '#shared/halls/halls'
import { Button } from '../../../ui/button'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { NumberField, typedCount } from '../../../ui/number-field'
import { hallsText } from '../../../ui/text/later'
import { useForm } from '../../../ui/use-form'

const text = hallsText.form

interface HallFormProps {
  /** The hall to edit, or undefined for a new one. */
  hall?: HallRow
  /** The other halls, whose names are already in use. */
  taken: readonly { name: string }[]
  button: string
  onSend(details: { name: string; licensedCapacity: number | null }): Promise<void>
  children?: ReactNode
}

/** A hall's name and licensed capacity. */
export function HallForm({ hall, taken, button, onSend, children }: HallFormProps) {
  const { field, action, submit } = useForm({
    blank: () => ({ name: hall?.name ?? '', capacity: String(hall?.licensedCapacity ?? '') }),
    problemsOf: ({ name, capacity }) => ({
      ...nameProblem(name, taken),
      ...(capacity.trim() &&
        !licensedCapacity.safeParse(typedCount(capacity)).success && { capacity: text.noCapacity }),
    }),
    send: ({ name, capacity }) =>
      onSend({ name: name.trim(), licensedCapacity: typedCount(capacity) ?? null }),
  })
  return (
    <form onSubmit={submit} noValidate autoComplete="off" className="grid max-w-100 gap-3 p-4">
      <TextField label={text.name} {...field('name')} maxLength={80} dir="auto" autoFocus />
      <NumberField label={text.capacity} hint={text.capacityHint} {...field('capacity')} />
      {children}
      <FailureCallout state={action.state} />
      <Button type="submit" kind="primary" keys="Enter" busy={action.busy}>
        {button}
      </Button>
    </form>
  )
}

/** Validates the name of a hall or a layout. */
export function nameProblem(name: string, taken: readonly { name: string }[]): { name?: string } {
  if (name.trim() === '') return { name: text.noName }
  return taken.some(other => folded(other.name) === folded(name.trim())) ? { name: text.nameTaken } : {}
}
