import { useRef } from 'react'
import { setRepair } from '../../../stores/computers'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { signInText } from '../../../ui/text'
import { standstillText } from '../../../ui/text/later'
import { useForm } from '../../../ui/use-form'

const text = standstillText.unlock

/** Asks for a manager's password, which the till checks without the cluster. */
export function UnlockForm() {
  const password = useRef<HTMLInputElement>(null)
  const { field, action, submit } = useForm({
    blank: () => ({ username: '', password: '' }),
    problemsOf: draft => ({
      ...(draft.username.trim() === '' && { username: signInText.usernameMissing }),
      ...(draft.password === '' && { password: signInText.passwordMissing }),
    }),
    async send(draft) {
      await terminal.standstill.unlock({ ...draft, username: draft.username.trim() })
      setRepair('unlocked')
    },
    onFailed: () => password.current?.select(),
  })
  return (
    <Card title={text.title}>
      <form onSubmit={submit} noValidate autoComplete="off" className="grid gap-3 p-4">
        <p className="text-ink-soft">{text.about}</p>
        <TextField
          {...field('username')}
          label={signInText.username}
          maxLength={200}
          autoCapitalize="none"
          spellCheck={false}
          autoFocus
        />
        <TextField
          {...field('password')}
          label={signInText.password}
          maxLength={1_000}
          type="password"
          ref={password}
        />
        <FailureCallout state={action.state} />
        <Button type="submit" kind="primary" keys="Enter" busy={action.busy}>
          {text.submit}
        </Button>
      </form>
    </Card>
  )
}
