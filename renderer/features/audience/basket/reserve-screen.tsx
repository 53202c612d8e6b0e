import { ArrowLeft } from 'lucide-react'
import { useState } from 'react'
import type { CustomerBasket } from '#shared/audience/contract'
import { problemsIn } from '../../../ui/problems-in'
import { useChecked } from '../../../ui/use-form'
import { emailField, emailProblem } from '../account/fields'
import { goBack } from '../account/steps'
import { cardLook, Heading, Key } from '../parts/controls'
import { Columns, Field, Form } from '../parts/form'
import { Sheet } from '../parts/sheet'
import { ByEvent, placeOf } from '../parts/tickets'
import { reserve } from '../state/service'
import { useWelcome } from '../state/visit'
import { money, text } from '../words'

/** Asks who a reservation is for. The address is optional in the foyer, where typing is slow and a queue may be waiting. */
export function ReserveScreen({ basket }: { basket: CustomerBasket }) {
  const { at, sendsMail } = useWelcome()
  const [draft, setDraft] = useState({ name: '', email: '' })
  const { name, email } = draft
  const hasEmail = sendsMail && (at === 'network' || email.trim() !== '')
  const { problems, submit } = useChecked(
    () => problemsIn({ name: !name.trim() && text.problems.name, email: hasEmail && emailProblem(email) }),
    () => reserve({ name, ...(hasEmail && { email }) }),
  )
  const field = (name: keyof typeof draft) => {
    const onValue = (value: string) => setDraft({ ...draft, [name]: value })
    return { name, value: draft[name], error: problems[name], onValue }
  }
  const say = text.reserving
  const emailLabel = at === 'foyer' ? say.optionalEmail : text.account.email
  return (
    <Sheet>
      <div className="flex items-start gap-3">
        <Key icon={ArrowLeft} aria-label={say.back} onClick={goBack} />
        <Heading>{say.title}</Heading>
      </div>
      <Columns>
        <Form title={say.who} does={text.basket.reserve} form={{ submit }}>
          <Field label={text.account.lastOrFullName} autoComplete="name" maxLength={80} {...field('name')} />
          {sendsMail && <Field label={emailLabel} hint={say.emailHint} {...emailField} {...field('email')} />}
        </Form>
        <section aria-label={text.basket.title} className={`${cardLook} grid gap-3 p-4`}>
          <ByEvent lines={basket.lines}>{placeOf}</ByEvent>
          <p className="flex justify-between border-line border-t pt-2 text-tender">
            {text.basket.total} <span className="figures">{money(basket.totalMinor, basket.currency)}</span>
          </p>
        </section>
      </Columns>
    </Sheet>
  )
}
