import type { KeyboardEvent } from 'react'
import { nobody } from '#shared/users/approvals'
import type { Approver } from '#shared/users/approvals-contract'
import { TextField } from './field'
import { Select } from './select'
import { approvalText } from './text'

interface ApprovalInputs {
  username: string
  pin: string
  /** The cashier's reason for proceeding without approval. */
  reason?: string
}

/** The fields for a supervisor and their PIN, added to a cashier's form. The arrow keys select another supervisor. */
export function ApprovalFields(props: {
  /** Undefined while loading. */
  approvers: readonly Approver[] | undefined
  /** Whether the cashier is allowed to proceed without approval. If so, the list ends with `nobody`. */
  mayBeAlone?: boolean | undefined
  /** The form already has its own field for the reason. */
  hasReason?: boolean
  label?: string
  value: ApprovalInputs
  error?: string | undefined
  onValue(value: ApprovalInputs): void
}) {
  const { approvers, mayBeAlone, hasReason, label = approvalText.by, value, error, onValue } = props
  if (approvers?.length === 0 && !mayBeAlone) return <p className="text-ink-soft">{approvalText.nobody}</p>
  const demoPin = approvers?.find(({ username }) => username === value.username)?.demoPin
  const options = [
    ...(approvers ?? []).map(({ username, name }) => ({ value: username, label: name })),
    ...(mayBeAlone ? [{ value: nobody, label: approvalText.alone }] : []),
  ]
  const choose = (username: string) => onValue({ ...value, username, pin: '' })
  const onKeyDown = (event: KeyboardEvent) => {
    const by = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0
    if (by !== 0) event.preventDefault()
    const next = by !== 0 && options[options.findIndex(option => option.value === value.username) + by]
    if (next) choose(next.value)
  }
  const isAlone = value.username === nobody
  return (
    <div
      className={
        isAlone ? 'grid gap-1.5' : 'grid grid-cols-[minmax(0,1fr)_--spacing(27)] items-start gap-1.5'
      }
    >
      <Select label={label} value={value.username} options={options} onValue={choose} size="touch" />
      {isAlone ? (
        hasReason ? (
          <p className="text-ink-soft text-meta">{approvalText.aloneHint}</p>
        ) : (
          <TextField
            name="alone"
            label={approvalText.why}
            hint={approvalText.aloneHint}
            autoFocus
            autoComplete="off"
            maxLength={300}
            size="touch"
            value={value.reason ?? ''}
            error={error}
            onKeyDown={onKeyDown}
            onValue={reason => onValue({ ...value, reason })}
          />
        )
      ) : (
        <TextField
          name="witness"
          label={approvalText.pin}
          type="password"
          inputMode="numeric"
          autoComplete="off"
          maxLength={8}
          size="touch"
          value={value.pin}
          error={error}
          onKeyDown={onKeyDown}
          onValue={pin => onValue({ ...value, pin })}
        />
      )}
      {demoPin && <p className="col-span-2 text-ink-soft text-meta">{approvalText.ofDemo(demoPin)}</p>}
    </div>
  )
}
