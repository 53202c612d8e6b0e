import { setUp } from '../../stores/session'
import { refreshWelcome } from '../../stores/terminal'
import { type AccountDraft, accountProblems } from '../../ui/account'
import { AccountFields } from '../../ui/account-fields'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { FailureCallout } from '../../ui/failure-callout'
import { useForm } from '../../ui/use-form'
import { firstStartText as text } from './text'

const emptyDraft: AccountDraft = { name: '', username: '', password: '' }

async function makeAdmin(draft: AccountDraft): Promise<void> {
  try {
    await setUp({ ...draft, name: draft.name.trim(), username: draft.username.trim() })
  } finally {
    // Also if somebody else set the house up first: this screen no longer applies then.
    await refreshWelcome()
  }
}

/** The first admin of an empty cluster. */
export function FirstAdminForm() {
  const { draft, problems, set, action, submit } = useForm({
    blank: () => emptyDraft,
    problemsOf: accountProblems,
    send: makeAdmin,
  })

  return (
    <Card title={text.own}>
      <form onSubmit={submit} noValidate className="grid gap-4 p-4">
        <p className="text-ink-soft">{text.ownIntro}</p>
        <AccountFields {...{ draft, problems }} onDraft={set} isOwn />
        <FailureCallout state={action.state} />
        <Button type="submit" kind="primary" size="touch" busy={action.busy}>
          {text.submit}
        </Button>
      </form>
    </Card>
  )
}
