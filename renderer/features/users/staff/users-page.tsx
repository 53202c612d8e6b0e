import { useEffect, useState } from 'react'
import type { UserSummary } from '#shared/users/contract'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { Page } from '../../../ui/page'
import { Spinner } from '../../../ui/spinner'
import { commonText } from '../../../ui/text'
import { adminText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { NewUserForm } from './new-user-form'
import { StaffCard } from './staff-card'
import { UserTable } from './user-table'

const text = adminText.users

/** Lists the staff, beside the form for the chosen user or a new one. */
export function UsersPage() {
  const [users, setUsers] = useState<readonly UserSummary[]>()
  const [chosenName, setChosenName] = useState<string>()
  const chosen = users?.find(({ username }) => username === chosenName)
  const { state, run: load } = useAction(async () => setUsers(byName(await terminal.users.list())))
  useEffect(() => void load(), [load])

  const show = (user: UserSummary) =>
    setUsers((known = []) => byName([...known.filter(({ username }) => username !== user.username), user]))
  return (
    <Page title={text.title} intro={text.intro}>
      <div className="grid min-h-0 grow grid-cols-[minmax(0,1fr)_--spacing(80)] items-start gap-3">
        <Card className="max-h-full min-h-0 overflow-hidden">
          {users ? (
            <UserTable users={users} chosen={chosenName} onChoose={setChosenName} />
          ) : (
            state.status === 'busy' && <Waiting />
          )}
          {state.status === 'failed' && (
            <div className="grid justify-items-start gap-3 p-4">
              <FailureCallout state={state} />
              <Button onClick={() => void load()}>{text.again}</Button>
            </div>
          )}
        </Card>
        {chosen ? (
          <StaffCard
            key={chosen.username}
            user={chosen}
            onChanged={show}
            onOutdated={load}
            onClose={() => setChosenName(undefined)}
          />
        ) : (
          <NewUserForm onMade={show} />
        )}
      </div>
    </Page>
  )
}

function Waiting() {
  return (
    <p role="status" className="flex items-center gap-2 p-4 text-ink-soft">
      <Spinner /> <span className="animate-appear">{commonText.loading}</span>
    </p>
  )
}

/** Sorts by name and leaves out customers, who are shown at the counter instead. */
function byName(users: readonly UserSummary[]): UserSummary[] {
  return users.filter(({ role }) => role !== 'customer').sort((a, b) => a.name.localeCompare(b.name))
}
