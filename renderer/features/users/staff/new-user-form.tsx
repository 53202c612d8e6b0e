import { useRef, useState } from 'react'
import { type StaffRecord, staffRecord, type UserSummary } from '#shared/users/contract'
import { createTryIds } from '../../../stores/try-ids'
import { terminal } from '../../../transport'
import { type AccountDraft, accountProblems } from '../../../ui/account'
import { AccountFields } from '../../../ui/account-fields'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { Select } from '../../../ui/select'
import { commonText } from '../../../ui/text'
import { adminText } from '../../../ui/text/later'
import { useForm } from '../../../ui/use-form'

const text = adminText.users

interface NewUserDraft extends AccountDraft {
  role: StaffRecord['role']
}

const emptyDraft: NewUserDraft = { name: '', username: '', role: 'cashier', password: '' }
const roles = staffRecord.shape.role.options

/** Creates a user, then clears itself for the next one. */
export function NewUserForm({ onMade }: { onMade(user: UserSummary): void }) {
  const [tries] = useState(createTryIds)
  const nameInput = useRef<HTMLInputElement>(null)
  const { draft, problems, set, action, made, submit } = useForm({
    blank: (): NewUserDraft => emptyDraft,
    problemsOf: (typed: NewUserDraft) => accountProblems(typed),
    async send({ name, username, ...rest }) {
      const user = await tries.send(terminal.users.create, {
        ...rest,
        name: name.trim(),
        username: username.trim(),
      })
      onMade(user)
      nameInput.current?.focus()
      return user
    },
  })

  return (
    <Card title={text.newUser}>
      <form onSubmit={submit} noValidate autoComplete="off" className="grid gap-3 p-4">
        <AccountFields {...{ draft, problems }} onDraft={set} isOwn={false} nameRef={nameInput}>
          <div className="grid gap-1">
            <Select
              label={text.role}
              value={draft.role}
              onValue={role => set({ role })}
              options={roles.map(value => ({ value, label: commonText.roles[value] }))}
            />
            <p className="text-ink-faint text-meta">{text.roleHint[draft.role]}</p>
          </div>
        </AccountFields>
        <FailureCallout state={action.state} />
        {made && <Callout tone="ok" title={text.made(made.name)} />}
        <Button type="submit" kind="primary" busy={action.busy}>
          {text.create}
        </Button>
      </form>
    </Card>
  )
}
