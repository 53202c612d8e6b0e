import { navigate } from 'wouter/use-hash-location'
import { allEnglish } from '#shared/base/venue-languages'
import { setUp } from '../../../stores/session'
import { refreshWelcome } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { type AccountDraft, accountProblems } from '../../../ui/account'
import { AccountFields } from '../../../ui/account-fields'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { setupPath } from '../../../ui/paths'
import { language } from '../../../ui/text/language'
import { firstStartText as text } from '../../../ui/text/later'
import { useForm } from '../../../ui/use-form'

const emptyDraft: AccountDraft = { name: '', username: '', password: '' }

async function makeAdmin(draft: AccountDraft): Promise<void> {
  try {
    // The first admin lands on this page as soon as they are signed in.
    navigate(setupPath)
    await setUp({ ...draft, name: draft.name.trim(), username: draft.username.trim() })
    if (language !== allEnglish.books)
      await terminal.settings.setLanguages({
        seen: allEnglish,
        wanted: { books: language, tickets: language, names: [] },
      })
  } finally {
    // Refresh even if another user set up the venue first, since this screen then no longer applies.
    await refreshWelcome()
  }
}

/** Creates the first admin of an empty cluster. */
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
