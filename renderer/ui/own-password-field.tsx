import type { Ref } from 'react'
import { isRefusal } from '#shared/contract/refusals'
import { TextField } from './field'
import { failureSentence } from './text/failures'
import { ownPasswordText } from './text/later'
import type { ActionState } from './use-action'

interface OwnPasswordFieldProps {
  value: string
  onValue(value: string): void
  error: string | undefined
  /** The password to display in a demo. */
  demoPassword?: string | undefined
  state: ActionState
  ref?: Ref<HTMLInputElement>
}

/** Asks the signed-in user for their password. A wrong password is reported under the field. */
export function OwnPasswordField({ value, onValue, error, demoPassword, state, ref }: OwnPasswordFieldProps) {
  const refused = isOwnPasswordWrong(state) ? failureSentence(state.failure).what : undefined
  return (
    <TextField
      name="present"
      type="password"
      autoComplete="current-password"
      autoFocus
      label={ownPasswordText.present}
      value={value}
      onValue={onValue}
      hint={demoPassword && ownPasswordText.ofDemo(demoPassword)}
      error={error ?? refused}
      ref={ref}
    />
  )
}

/** Whether an action failed because of a wrong password, which the field reports itself. */
export const isOwnPasswordWrong = (state: ActionState): state is ActionState & { status: 'failed' } =>
  state.status === 'failed' && isRefusal(state.failure, 'PASSWORD_WRONG')
