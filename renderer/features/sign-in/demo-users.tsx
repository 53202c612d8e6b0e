import { useState } from 'react'
import type { Welcome } from '#shared/contract/system'
import { isRefusal } from '#shared/errors/refusals'
import { signIn } from '../../stores/session'
import { Callout } from '../../ui/banner'
import { classes } from '../../ui/classes'
import { FailureCallout } from '../../ui/failure-callout'
import { Spinner } from '../../ui/spinner'
import { commonText, signInText as text } from '../../ui/text'
import { type ActionState, useAction } from '../../ui/use-action'

type DemoUser = Welcome['demoUsers'][number]

/** One sign-in button per demonstration user. Only a demonstration data folder has such users. */
export function DemoUsers({ users }: { users: readonly DemoUser[] }) {
  const [chosen, setChosen] = useState<string>()
  const action = useAction((user: DemoUser) => signIn(user.username, user.password))
  return (
    <section className="flex min-h-0 flex-col overflow-y-auto border-line border-l bg-surface px-6 pt-8 pb-6">
      <h2 className="text-title">{text.who}</h2>
      <p className="mt-0.5 text-ink-faint text-meta">{text.demo}</p>
      <ul className="my-4 grid gap-2">
        {users.map(user => (
          <li key={user.username}>
            <button
              type="button"
              disabled={action.busy}
              aria-label={text.signInAs(user.name, commonText.roles[user.role])}
              onClick={() => {
                setChosen(user.username)
                void action.run(user)
              }}
              className={classes(
                'flex h-16 w-full items-center gap-3 rounded-card border border-line bg-surface px-3 text-left transition-colors',
                'enabled:hover:border-accent-line enabled:hover:bg-accent-soft disabled:cursor-default',
              )}
            >
              <Initials name={user.name} />
              <span className="min-w-0 grow">
                <b className="block truncate text-panel">{user.name}</b>
                <span className="block text-ink-faint text-meta">{commonText.roles[user.role]}</span>
              </span>
              {action.busy && chosen === user.username && <Spinner />}
            </button>
          </li>
        ))}
      </ul>
      <Failure state={action.state} name={users.find(({ username }) => username === chosen)?.name ?? ''} />
    </section>
  )
}

/** The page knows only a demonstration user's original password, which may have been changed. */
function Failure({ state, name }: { state: ActionState; name: string }) {
  if (state.status !== 'failed' || !isRefusal(state.failure, 'SIGN_IN_FAILED'))
    return <FailureCallout state={state} />
  return (
    <Callout tone="warn" title={text.typeIt(name)}>
      {text.typeItNext}
    </Callout>
  )
}

function Initials({ name }: { name: string }) {
  const words = name.split(/\s+/)
  const letters = [words[0], words.length > 1 ? words.at(-1) : undefined].map(word => word?.charAt(0) ?? '')
  return (
    <span
      aria-hidden
      className="grid size-9 shrink-0 place-items-center rounded-full bg-hover font-[650] text-ink-soft"
    >
      {letters.join('').toUpperCase()}
    </span>
  )
}
