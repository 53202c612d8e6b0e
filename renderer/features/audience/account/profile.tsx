import { Download } from 'lucide-react'
import { useState } from 'react'
import type { CustomerProfile } from '#shared/audience/contract'
import { knownLanguage, languageNames, languages } from '#shared/base/language'
import { type NameParts, nameFields, typedName, wholeName } from '#shared/customers/name'
import { phoneNumber } from '#shared/customers/phone-number'
import { classes } from '../../../ui/classes'
import { saveFile } from '../../../ui/documents'
import { problemsIn } from '../../../ui/problems-in'
import { useAction } from '../../../ui/use-action'
import { useChecked, useForm } from '../../../ui/use-form'
import { Choices, cardLook, Key } from '../parts/controls'
import { Columns, Field, Form } from '../parts/form'
import { boxOffice, leave, showIn, tellFailure, useVisit, useWelcome, useWindow } from '../state/visit'
import { text } from '../words'
import { ChangeAddress, ChangePassword } from './credentials'
import { nameField } from './fields'

export function Profile({ customer }: { customer: CustomerProfile }) {
  const { sendsCodes } = useWelcome()
  const [name, setName] = useState(nameFields(customer))
  const [phone, setPhone] = useState(customer.phone ?? '')
  const [language, setLanguage] = useState(knownLanguage(customer.language) ?? useWindow.getState().language)
  const [saved, setSaved] = useState<string>()
  const draft = JSON.stringify([name, phone, language])
  const action = useAction(async () => {
    await boxOffice.editProfile({ ...typedName(name), language, ...(phone.trim() && { phone }) })
    await showIn(language)
    setSaved(draft)
  })
  const { problems, submit } = useChecked(
    () =>
      problemsIn({
        last: !wholeName(name) && text.problems.name,
        phone: phone.trim() !== '' && !phoneNumber.safeParse(phone).success && text.problems.phone,
      }),
    () => action.run(),
  )
  const part = (which: keyof NameParts) => ({
    ...nameField(which, name),
    name: which,
    value: name[which],
    onValue: (typed: string) => setName({ ...name, [which]: typed }),
  })
  const say = text.account
  return (
    <Columns>
      <Form title={say.parts.profile} does={say.save} form={{ submit, action }}>
        <p className="text-ink-soft">{customer.email}</p>
        <div className="grid grid-cols-2 items-start gap-3">
          <Field label={say.firstName} {...part('first')} />
          <Field
            label={name.first ? say.lastName : say.lastOrFullName}
            {...part('last')}
            error={problems.last}
          />
        </div>
        <Field
          label={say.phone}
          name="phone"
          type="tel"
          value={phone}
          onValue={setPhone}
          error={problems.phone}
        />
        <Choices
          label={say.language}
          value={language}
          options={languages.map(language => [language, languageNames[language]])}
          onValue={setLanguage}
        />
        <p role="status" className="font-semibold text-ok empty:sr-only">
          {saved === draft && say.saved}
        </p>
      </Form>
      <ChangePassword />
      {sendsCodes && <ChangeAddress customer={customer} />}
    </Columns>
  )
}

/** Lets a customer exercise their rights to get a copy of their data and to have it erased. */
export const OwnData = () => (
  <Columns>
    <Export />
    <Erase />
  </Columns>
)

/** A download is useless on the foyer kiosk and would be left behind, so the kiosk sends the customer to the counter. */
function Export() {
  const isOwnScreen = useWelcome().at === 'network'
  const say = text.data
  const save = ({ json }: { json: string }) => saveFile(json, `${say.fileName}.json`)
  return (
    <section className={classes(cardLook, 'grid gap-3 p-4')}>
      <h2 className="text-title">{say.exportTitle}</h2>
      <p>{isOwnScreen ? say.exportFile : say.exportAtCounter}</p>
      {isOwnScreen && (
        <Key icon={Download} onClick={() => boxOffice.exportData({}).then(save, tellFailure)}>
          {say.download}
        </Key>
      )}
    </section>
  )
}

function Erase() {
  const form = useForm({
    blank: () => ({ password: '' }),
    problemsOf: ({ password }) => problemsIn({ password: !password && text.problems.password }),
    async send(draft) {
      await boxOffice.erase(draft)
      leave()
      // Restart the idle timer, so that the screen resets as it does after any touch.
      useVisit.setState({ notice: () => text.data.erased, touchedAt: performance.now() })
    },
  })
  const say = text.data
  return (
    <Form title={say.eraseTitle} does={say.erase} kind="danger" form={form}>
      <p>{say.eraseWhat}</p>
      <Field label={text.account.password} type="password" maxLength={200} {...form.field('password')} />
    </Form>
  )
}
