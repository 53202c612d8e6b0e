import { useRef, useState } from 'react'
import { useDemoPassword } from '../../../stores/demo-password'
import { createTryIds } from '../../../stores/try-ids'
import { terminal } from '../../../transport'
import { passwordProblem } from '../../../ui/account'
import { Button } from '../../../ui/button'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { closeOverlay } from '../../../ui/overlay'
import { isOwnPasswordWrong, OwnPasswordField } from '../../../ui/own-password-field'
import { ownPasswordText, passwordText as text } from '../../../ui/text/later'
import { useForm } from '../../../ui/use-form'

const emptyDraft = { present: '', password: '', repeat: '' }
type PasswordDraft = typeof emptyDraft

/** Asks for the current password, and for the new one twice. */
export function PasswordForm({ onDone }: { onDone(): void }) {
  const [tries] = useState(createTryIds)
  const demoPassword = useDemoPassword()
  const presentInput = useRef<HTMLInputElement>(null)
  const { field, action, submit } = useForm({
    blank: () => emptyDraft,
    problemsOf,
    send: ({ present, password }) =>
      tries.send(terminal.session.changePassword, { present, password }).then(onDone),
    onFailed: () => presentInput.current?.select(),
  })
  const secret = (name: 'password' | 'repeat') => ({
    ...field(name),
    label: text[name],
    type: 'password',
    autoComplete: 'new-password',
  })
  return (
    <form onSubmit={submit} noValidate className="grid gap-3">
      <OwnPasswordField
        {...field('present')}
        demoPassword={demoPassword}
        state={action.state}
        ref={presentInput}
      />
      <TextField {...secret('password')} hint={text.passwordHint} />
      <TextField {...secret('repeat')} />
      {!isOwnPasswordWrong(action.state) && <FailureCallout state={action.state} />}
      <div className="mt-1 flex justify-end gap-2">
        <Button onClick={closeOverlay}>{text.cancel}</Button>
        <Button type="submit" kind="primary" busy={action.busy}>
          {text.save}
        </Button>
      </div>
    </form>
  )
}

function problemsOf({ present, password, repeat }: PasswordDraft): Partial<PasswordDraft> {
  const problem = passwordProblem(password)
  return {
    ...(present === '' && { present: ownPasswordText.missing }),
    ...(problem && { password: problem }),
    ...(!problem && password !== repeat && { repeat: text.differs }),
  }
}
