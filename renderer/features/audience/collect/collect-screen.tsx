import { useState } from 'react'
import { isRefusal } from '#shared/contract/refusals'
import { problemsIn } from '../../../ui/problems-in'
import { useChecked, useForm } from '../../../ui/use-form'
import { Purchases } from '../account/lists'
import { Heading } from '../parts/controls'
import { Columns, Field, Form } from '../parts/form'
import { FoundOrder } from '../parts/found-order'
import { Sheet } from '../parts/sheet'
import { keptCodes } from '../state/kept-codes'
import { collectByCard } from '../state/service'
import { boxOffice, useVisit, useWelcome } from '../state/visit'
import { troubleOf } from '../troubles'
import { text } from '../words'

/** Finds an order by its code, or by the card that paid for it. A name is never enough. */
export function CollectScreen() {
  const { prints } = useWelcome()
  const isSignedIn = useVisit(state => state.customer !== undefined)
  const form = useForm({
    blank: () => ({ code: '' }),
    problemsOf: ({ code }) => problemsIn({ code: !code.trim() && text.problems.code }),
    send: ({ code }) => boxOffice.find({ codes: [code] }),
  })
  const showsPurchases = isSignedIn && !prints
  const say = text.collect
  return (
    <Sheet>
      <Heading>{prints ? say.title : say.findTitle}</Heading>
      {prints && <p className="font-normal text-title">{say.scan}</p>}
      <p role="status" className="sr-only">
        {form.made && text.order.title(form.made.number)}
      </p>
      {showsPurchases && !form.made && <Purchases />}
      <Columns>
        {form.made && <FoundOrder key={form.made.code} code={form.made.code} known={form.made} />}
        {!form.made && !showsPurchases && keptCodes().map(code => <FoundOrder key={code} code={code} />)}
        <Form
          title={say.byCode}
          does={say.find}
          form={form}
          explain={failure =>
            isRefusal(failure, 'NOT_FOUND') ? text.refused.noSuchOrder : troubleOf(failure)
          }
        >
          <Field
            label={say.code}
            hint={say.codeHint}
            maxLength={400}
            autoComplete="off"
            {...form.field('code')}
          />
        </Form>
        {prints && !form.made && <ByCard />}
      </Columns>
    </Sheet>
  )
}

function ByCard() {
  const [number, setNumber] = useState('')
  const [digits, setDigits] = useState('')
  const { problems, submit } = useChecked(
    () =>
      problemsIn({
        number: !number.trim() && text.problems.number,
        digits: !/^\d{4}$/.test(digits) && text.problems.digits,
      }),
    () => collectByCard(number, digits),
  )
  const say = text.collect
  return (
    <Form title={say.byCard} does={text.order.print} form={{ submit }}>
      <Field
        label={say.number}
        name="number"
        maxLength={40}
        value={number}
        onValue={setNumber}
        error={problems.number}
      />
      <Field
        label={say.digits}
        name="digits"
        maxLength={4}
        value={digits}
        onValue={setDigits}
        error={problems.digits}
      />
    </Form>
  )
}
