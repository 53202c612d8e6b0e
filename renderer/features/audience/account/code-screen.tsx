import { useState } from 'react'
import { codeDigits, mailedCode } from '#shared/accounts/code'
import { problemsIn } from '../../../ui/problems-in'
import { useForm } from '../../../ui/use-form'
import { Heading, Key } from '../parts/controls'
import { Field, Form } from '../parts/form'
import { Sheet } from '../parts/sheet'
import { readLists } from '../state/customer'
import { boxOffice, tell, tellFailure, useVisit } from '../state/visit'
import { text } from '../words'
import { newPasswordField, newPasswordProblem } from './fields'
import { type CodeView, goBack, greet, sendCode } from './steps'

function confirmed() {
  goBack()
  tell(() => text.mailedCode.confirmed)
  return readLists()
}

/** Asks for an emailed code, which confirms an address or sets the account's password. */
export function CodeScreen({ view }: { view: CodeView }) {
  const { purpose, email, name, nameParts } = view
  const setsPassword = purpose === 'password'
  const say = text.mailedCode
  const form = useForm({
    blank: () => ({ code: '', password: (name && useVisit.getState().chosenPassword) ?? '' }),
    problemsOf: ({ code, password }) =>
      problemsIn({
        code: !mailedCode.safeParse(code).success && say.digits(codeDigits),
        password: setsPassword && newPasswordProblem(password),
      }),
    send: ({ code, password }) =>
      setsPassword
        ? boxOffice.resetPassword({ email, code, password, name, nameParts }).then(greet)
        : boxOffice.confirmAddress({ email, code }).then(confirmed),
  })
  const [isSentAgain, setSentAgain] = useState(false)
  function sendAgain() {
    tell(undefined)
    setSentAgain(false)
    sendCode(view).then(() => setSentAgain(true), tellFailure)
  }
  return (
    <Sheet>
      <div className="mx-auto grid w-full max-w-110 grid-cols-1 gap-3">
        <Heading>{say.title}</Heading>
        <Form title={say.form[purpose]} does={say.does[purpose]} form={form}>
          <p>
            {name ? say.known : setsPassword ? say.sentIfKnown : say.sent}{' '}
            <bdi className="wrap-anywhere block font-semibold">{email}</bdi>
          </p>
          <Field
            label={say.code}
            hint={say.hint}
            inputMode="numeric"
            autoComplete="one-time-code"
            maxLength={40}
            className="font-mono tracking-widest"
            {...form.field('code')}
          />
          {setsPassword && (
            <Field label={text.credentials.newPassword} {...newPasswordField()} {...form.field('password')} />
          )}
        </Form>
        <div className="grid grid-cols-2 gap-2">
          <Key onClick={sendAgain}>{say.again}</Key>
          <Key onClick={goBack}>{say.later}</Key>
        </div>
        <p role="status" className="font-semibold text-ok empty:sr-only">
          {isSentAgain && say.sentAgain}
        </p>
      </div>
    </Sheet>
  )
}
