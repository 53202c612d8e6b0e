import { useRef, useState } from 'react'
import { pin as pinRule } from '#shared/users/pin'
import { useDemoPassword } from '../../stores/demo-password'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { isOwnPasswordWrong, OwnPasswordField } from '../../ui/own-password-field'
import { ownPasswordText, pinText, settingsText } from '../../ui/text/later'
import { useForm } from '../../ui/use-form'

const text = settingsText.pin
const emptyDraft = { present: '', pin: '', repeat: '' }
type PinDraft = typeof emptyDraft

const isPin = (typed: string) => pinRule.safeParse(typed).success

/** Sets the user's own PIN. It is typed twice, since it is masked. */
export function PinForm() {
  const [tries] = useState(createTryIds)
  const demoPassword = useDemoPassword()
  const presentInput = useRef<HTMLInputElement>(null)
  const {
    field,
    action,
    submit,
    made: done,
  } = useForm({
    blank: () => emptyDraft,
    problemsOf,
    send: ({ present: password, pin }) => tries.send(terminal.approvals.setPin, { password, pin }),
    onFailed: () => presentInput.current?.select(),
  })
  const secret = (name: 'pin' | 'repeat') => ({
    ...field(name),
    type: 'password',
    inputMode: 'numeric' as const,
    autoComplete: 'off',
    maxLength: 8,
  })
  return (
    <form onSubmit={submit} noValidate className="grid gap-3 p-4">
      <OwnPasswordField
        {...field('present')}
        demoPassword={demoPassword}
        state={action.state}
        ref={presentInput}
      />
      <TextField {...secret('pin')} label={pinText.pin} hint={pinText.pinHint} />
      <TextField {...secret('repeat')} label={text.repeat} />
      {!isOwnPasswordWrong(action.state) && <FailureCallout state={action.state} />}
      {done && <Callout tone="ok" title={text.done} />}
      <Button type="submit" kind="primary" busy={action.busy}>
        {text.set}
      </Button>
    </form>
  )
}

function problemsOf({ present, pin, repeat }: PinDraft): Partial<PinDraft> {
  return {
    ...(present === '' && { present: ownPasswordText.missing }),
    ...(!isPin(pin) && { pin: pinText.wrong }),
    ...(isPin(pin) && pin !== repeat && { repeat: text.differs }),
  }
}
