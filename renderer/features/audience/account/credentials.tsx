import type { CustomerProfile } from '#shared/audience/contract'
import { problemsIn } from '../../../ui/problems-in'
import { useForm } from '../../../ui/use-form'
import { Key } from '../parts/controls'
import { Field, Form } from '../parts/form'
import { boxOffice } from '../state/visit'
import { text } from '../words'
import { emailField, emailProblem, newPasswordField, newPasswordProblem, passwordField } from './fields'
import { askForCode, confirmOwnAddress } from './steps'

/** Shown above the account pages until the email address is confirmed. */
export function Unconfirmed({ customer }: { customer: CustomerProfile }) {
  const say = text.mailedCode
  return (
    <div className="flex flex-wrap items-center gap-3 rounded-card border border-warn-line bg-warn-soft p-3">
      <p className="grow basis-60">
        <strong className="font-semibold">{say.unconfirmed}</strong> {say.untilThen}
      </p>
      <Key onClick={() => confirmOwnAddress(customer)}>{say.form.address}</Key>
    </div>
  )
}

export function ChangePassword() {
  const form = useForm({
    blank: () => ({ present: '', password: '' }),
    problemsOf: ({ present, password }) =>
      problemsIn({ present: !present && text.problems.password, password: newPasswordProblem(password) }),
    send: draft => boxOffice.changePassword(draft),
  })
  const say = text.credentials
  return (
    <Form title={say.changePassword} does={say.changePassword} form={form}>
      <Field label={say.present} {...passwordField} {...form.field('present')} />
      <Field label={say.newPassword} {...newPasswordField()} {...form.field('password')} />
      <p role="status" className="font-semibold text-ok empty:sr-only">
        {form.made && say.changed}
      </p>
    </Form>
  )
}

/** The old address remains in use until the code sent to the new one is entered. */
export function ChangeAddress({ customer }: { customer: CustomerProfile }) {
  const say = text.credentials
  const form = useForm({
    blank: () => ({ email: '', password: '' }),
    problemsOf: ({ email, password }) =>
      problemsIn({
        email: email.trim() === customer.email ? say.sameAddress : emailProblem(email),
        password: !password && text.problems.password,
      }),
    send: ({ email, password }) => askForCode({ purpose: 'address', email }, password),
  })
  return (
    <Form title={say.changeAddress} does={say.sendCode} form={form}>
      <Field label={say.newAddress} {...emailField} {...form.field('email')} />
      <Field label={say.present} {...passwordField} {...form.field('password')} />
    </Form>
  )
}
