import { useState } from 'react'
import { isRefusal } from '#shared/contract/refusals'
import type { UserSummary } from '#shared/users/contract'
import { useUser } from '../../../stores/session'
import { createTryIds } from '../../../stores/try-ids'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { commonText } from '../../../ui/text'
import { accountText, adminText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useChecked } from '../../../ui/use-form'
import { RightsFields } from './rights-fields'
import { emptyStaffDraft, hasPin, recordOf, type StaffDraft, staffProblems } from './staff-draft'

const text = adminText.users

interface StaffCardProps {
  user: UserSummary
  onChanged(user: UserSummary): void
  /** Called when another admin has changed the user concurrently. */
  onOutdated(): Promise<unknown>
  onClose(): void
}

/** Edits a staff member and saves all the changes together. Admins who edit their own account can change only the name. */
export function StaffCard({ user, onChanged, onOutdated, onClose }: StaffCardProps) {
  const isOwn = useUser()?.username === user.username
  const [draft, setDraft] = useState<StaffDraft>(emptyStaffDraft)
  const [saved, setSaved] = useState(false)
  const action = useStaffChange({ user, onChanged, onOutdated })
  const wanted = { ...recordOf(user), ...draft.changes }
  const set = (part: Partial<StaffDraft>) => {
    setSaved(false)
    setDraft({ ...draft, ...part })
  }

  const { problems, submit } = useChecked(
    () => staffProblems(user, wanted, draft),
    async () => {
      if (!(await action.run(draft))) return
      setDraft(emptyStaffDraft)
      setSaved(true)
    },
  )

  // Not masked: the admin has to read it out to the user.
  const secret = (name: 'password' | 'pin') => ({
    name,
    label: text.secrets[name],
    value: draft[name],
    error: problems[name],
    hint: text.secrets.keep,
    autoComplete: 'off',
    autoCapitalize: 'none',
    spellCheck: false,
    onValue: (value: string) => set({ [name]: value }),
  })
  return (
    <Card
      title={user.name}
      className="max-h-full min-h-0"
      aside={
        <Button size="small" kind="quiet" onClick={onClose}>
          {commonText.close}
        </Button>
      }
    >
      <form onSubmit={submit} noValidate autoComplete="off" className="flex min-h-0 flex-col">
        <div className="grid min-h-0 gap-3 overflow-y-auto p-4">
          <TextField
            name="name"
            label={accountText.another.name}
            value={wanted.name}
            error={problems.name}
            onValue={name => set({ changes: { ...draft.changes, name } })}
            autoComplete="off"
            autoFocus
            dir="auto"
          />
          {isOwn ? (
            <p className="text-ink-soft">{text.ownRights}</p>
          ) : (
            <>
              <RightsFields
                record={wanted}
                onChange={part => set({ changes: { ...draft.changes, ...part } })}
              />
              <TextField {...secret('password')} />
              {hasPin(wanted) && <TextField {...secret('pin')} inputMode="numeric" maxLength={8} />}
            </>
          )}
        </div>
        <div className="grid shrink-0 gap-3 border-line border-t p-4">
          <FailureCallout state={action.state} />
          {saved && <Callout tone="ok" title={text.saved} />}
          <Button type="submit" kind="primary" busy={action.busy}>
            {text.save}
          </Button>
        </div>
      </form>
    </Card>
  )
}

/** Saves an admin's changes to `user`. Idempotent, so it is safe to retry after a lost response. */
function useStaffChange(options: {
  user: UserSummary
  onChanged(user: UserSummary): void
  onOutdated(): Promise<unknown>
}) {
  const { user, onChanged, onOutdated } = options
  const [tries] = useState(() => ({ record: createTryIds(), pin: createTryIds() }))
  return useAction(async ({ changes, password, pin }: StaffDraft) => {
    const { username } = user
    const seen = recordOf(user)
    const wanted = { ...seen, ...changes, ...(changes.name && { name: changes.name.trim() }) }
    const change = { username, seen, wanted, ...(password !== '' && { password }) }
    try {
      const changed = await terminal.users.change({ operationId: tries.record.idFor(change), ...change })
      if (pin !== '' && hasPin(wanted)) {
        const next = { username, pin }
        await terminal.users.setPin({ operationId: tries.pin.idFor(next), ...next })
      }
      tries.record.done()
      tries.pin.done()
      onChanged(changed)
    } catch (failure) {
      // Reload, so that untouched fields are shown and sent with their current values.
      if (isRefusal(failure, 'EDITED_MEANWHILE')) await onOutdated()
      throw failure
    }
  })
}
