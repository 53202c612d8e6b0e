import type { Approver } from '#shared/contract/approvals'
import { TextField } from './field'
import { Select } from './select'
import { approvalText } from './text'

/** The fields for a supervisor and their PIN, added to a cashier's form. */
export function ApprovalFields(props: {
  /** Undefined while they are being read. */
  approvers: readonly Approver[] | undefined
  value: { username: string; pin: string }
  error?: string | undefined
  onValue(value: { username: string; pin: string }): void
}) {
  const { approvers, value, error, onValue } = props
  if (approvers?.length === 0) return <p className="text-ink-soft">{approvalText.nobody}</p>
  const demoPin = approvers?.find(({ username }) => username === value.username)?.demoPin
  return (
    <div className="grid grid-cols-[minmax(0,1fr)_--spacing(27)] items-start gap-1.5">
      <Select
        label={approvalText.by}
        value={value.username}
        options={(approvers ?? []).map(({ username, name }) => ({ value: username, label: name }))}
        onValue={username => onValue({ ...value, username })}
        size="touch"
      />
      <TextField
        label={approvalText.pin}
        type="password"
        inputMode="numeric"
        autoComplete="off"
        maxLength={8}
        size="touch"
        value={value.pin}
        error={error}
        onValue={pin => onValue({ ...value, pin })}
      />
      {demoPin && <p className="col-span-2 text-ink-soft text-meta">{approvalText.ofDemo(demoPin)}</p>}
    </div>
  )
}
