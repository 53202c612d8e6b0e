import { useState } from 'react'
import { isRefusal } from '#shared/contract/refusals'
import { typedName, wholeName } from '#shared/customers/name'
import { createTryIds } from '../../../stores/try-ids'
import { problemsIn } from '../../../ui/problems-in'
import { useForm } from '../../../ui/use-form'
import { Heading, Key } from '../parts/controls'
import { LegalLinks } from '../parts/footer'
import { Columns, Field, Form } from '../parts/form'
import { Sheet } from '../parts/sheet'
import { boxOffice, useVisit, useWelcome, useWindow } from '../state/visit'
import { text } from '../words'
import {
  emailField,
  emailProblem,
  nameField,
  newPasswordField,
  newPasswordProblem,
  passwordField,
} from './fields'
import { askForCode, goToCode, greet } from './steps'

export function SignInScreen() {
  return (
    <Sheet>
      <Heading>{text.account.title}</Heading>
      <p className="text-ink-soft">{text.account.why}</p>
      <Columns>
        <SignIn />
        <Register />
      </Columns>
    </Sheet>
  )
}

function SignIn() {
  const { sendsCodes } = useWelcome()
  const [isForgotten, setForgotten] = useState(false)
  const form = useForm({
    blank: () => ({ email: '', password: '' }),
    problemsOf: ({ email, password }) =>
      problemsIn({
        email: !email.trim() && text.problems.email,
        password: !password && text.problems.password,
      }),
    send: draft => boxOffice.signIn(draft).then(greet),
  })
  const say = text.account
  return (
    <div className="grid gap-1">
      {isForgotten ? (
        <Forgotten typed={form.draft.email} />
      ) : (
        <Form title={say.signIn} does={say.signIn} form={form}>
          <Field label={say.email} {...emailField} {...form.field('email')} />
          <Field label={say.password} {...passwordField} {...form.field('password')} />
        </Form>
      )}
      {sendsCodes && (
        <Key kind="quiet" className="text-accent" onClick={() => setForgotten(!isForgotten)}>
          {isForgotten ? text.credentials.back : text.credentials.forgot}
        </Key>
      )}
    </div>
  )
}

function Forgotten({ typed }: { typed: string }) {
  const form = useForm({
    blank: () => ({ email: typed }),
    problemsOf: ({ email }) => problemsIn({ email: emailProblem(email) }),
    send: ({ email }) => askForCode({ purpose: 'password', email }),
  })
  const say = text.credentials
  return (
    <Form title={say.forgot} does={say.sendCode} form={form}>
      <p>{say.forgotHow}</p>
      <Field label={text.account.email} autoFocus {...emailField} {...form.field('email')} />
    </Form>
  )
}

function Register() {
  const [ids] = useState(createTryIds)
  const { sendsCodes } = useWelcome()
  const { language, guests } = useWindow()
  const hasLeft = () => useWindow.getState().guests !== guests
  const form = useForm({
    blank: () => ({ first: '', last: '', email: '', password: '' }),
    problemsOf: ({ email, password, ...name }) =>
      problemsIn({
        last: !wholeName(name) && text.problems.name,
        email: emailProblem(email),
        password: newPasswordProblem(password),
      }),
    async send({ email, password, ...name }) {
      try {
        const customer = await ids.send(boxOffice.register, { ...typedName(name), email, password, language })
        if (hasLeft()) return
        if (customer.isUnconfirmed) goToCode({ purpose: 'address', email })
        else greet(customer)
      } catch (failure) {
        if (!sendsCodes || !isRefusal(failure, 'EMAIL_TAKEN') || hasLeft()) throw failure
        useVisit.setState({ chosenPassword: password })
        await askForCode({ purpose: 'password', email, ...typedName(name) })
      }
    },
  })
  const say = text.account
  return (
    <Form title={say.newHere} does={say.register} form={form}>
      <div className="grid grid-cols-2 items-start gap-3">
        <Field label={say.firstName} {...nameField('first', form.draft)} {...form.field('first')} />
        <Field label={say.lastName} {...nameField('last', form.draft)} {...form.field('last')} />
      </div>
      <Field label={say.email} {...emailField} {...form.field('email')} />
      <Field label={say.password} {...newPasswordField()} {...form.field('password')} />
      <LegalLinks />
    </Form>
  )
}
