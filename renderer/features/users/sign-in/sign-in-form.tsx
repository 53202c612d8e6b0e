import { type FormEvent, useCallback, useRef, useState } from 'react'
import { isRefusal } from '#shared/contract/refusals'
import { signIn, useSession } from '../../../stores/session'
import { useTerminal } from '../../../stores/terminal'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { useCountdown } from '../../../ui/countdown'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { signInText as text } from '../../../ui/text'
import { failureSentence } from '../../../ui/text/failures'
import { type ActionState, useAction } from '../../../ui/use-action'

/** The username and password form. After too many failures, it counts down to the next allowed attempt. */
export function SignInForm({ terminalId }: { terminalId: string }) {
  const [username, setUsername] = useState('')
  const [password, setPassword] = useState('')
  const [missing, setMissing] = useState<'username' | 'password'>()
  const [capsLock, setCapsLock] = useState(false)
  const usernameInput = useRef<HTMLInputElement>(null)
  const passwordInput = useRef<HTMLInputElement>(null)
  const { pausedSeconds, pause } = usePause(username)

  const action = useAction(async () => {
    try {
      await signIn(username.trim(), password)
    } catch (failure) {
      if (isRefusal(failure, 'SIGN_IN_PAUSED')) pause(failure.data.retryAfterMs)
      throw failure
    }
  })

  async function submit(event: FormEvent) {
    event.preventDefault()
    if (pausedSeconds > 0) return
    const empty = username.trim() === '' ? 'username' : password === '' ? 'password' : undefined
    setMissing(empty)
    if (empty === 'username') usernameInput.current?.focus()
    else if (empty === 'password' || !(await action.run())) passwordInput.current?.select()
  }

  return (
    <form
      onSubmit={event => void submit(event)}
      onKeyUp={event => setCapsLock(event.getModifierState('CapsLock'))}
      noValidate
      className="flex min-h-0 flex-col gap-4 overflow-y-auto border-line border-l bg-surface px-10 pt-8 pb-6"
    >
      <header>
        <h2 className="text-title">{text.title}</h2>
        <p className="mt-0.5 text-ink-faint text-meta">{text.till(terminalId)}</p>
      </header>
      {action.state.status !== 'failed' && <SessionOver />}
      <TextField
        label={text.username}
        value={username}
        onValue={setUsername}
        error={missing === 'username' ? text.usernameMissing : undefined}
        name="username"
        autoComplete="username"
        autoCapitalize="none"
        spellCheck={false}
        autoFocus
        ref={usernameInput}
        size="touch"
      />
      <TextField
        label={text.password}
        value={password}
        onValue={setPassword}
        error={missing === 'password' ? text.passwordMissing : undefined}
        hint={capsLock ? text.capsLock : undefined}
        type="password"
        name="password"
        autoComplete="current-password"
        ref={passwordInput}
        size="touch"
      />
      <SignInFailure state={action.state} paused={pausedSeconds > 0} />
      <Button
        type="submit"
        kind="primary"
        size="tender"
        keys="Enter"
        busy={action.busy}
        disabled={pausedSeconds > 0}
      >
        {pausedSeconds > 0 ? text.paused(pausedSeconds) : text.submit}
      </Button>
      <ForgottenPassword />
    </form>
  )
}

/** The lockout message is shown only during the lockout; the button shows the countdown. */
function SignInFailure({ state, paused }: { state: ActionState; paused: boolean }) {
  if (state.status !== 'failed' || !isRefusal(state.failure, 'SIGN_IN_PAUSED'))
    return <FailureCallout state={state} />
  return paused && <Callout tone="danger" title={failureSentence(state.failure).what} />
}

/** The time left until `username` is allowed to try again, measured with this page's monotonic clock. */
function usePause(username: string) {
  const [paused, setPaused] = useState({ username: '', until: 0 })
  const leftMs = useCountdown(paused.username === username ? paused.until : 0)
  const pause = useCallback(
    (ms: number) => setPaused({ username, until: performance.now() + ms }),
    [username],
  )
  return { pausedSeconds: Math.ceil(leftMs / 1_000), pause }
}

/** Explains who can help with a forgotten password. The last resort is the computer's owner. */
function ForgottenPassword() {
  const command = useTerminal(state => state.welcome?.cliCommand)
  const [before, after] = text.forgottenByAll
  return (
    <details className="text-ink-soft text-meta">
      <summary className="w-fit cursor-default hover:text-ink">{text.forgotten}</summary>
      <p className="pt-2">{text.forgottenHelp}</p>
      <p className="pt-1">
        {before} <code className="font-mono text-ink">{command} new-password</code> {after}
      </p>
    </details>
  )
}

/** Explains why the last session ended, unless the user signed out. */
function SessionOver() {
  const why = useSession(state => (state.status === 'signed-out' ? state.why : undefined))
  if (!why || why === 'signed-out') return null
  const { title, next } = text.over[why]
  return (
    <Callout tone="warn" title={title}>
      {next}
    </Callout>
  )
}
