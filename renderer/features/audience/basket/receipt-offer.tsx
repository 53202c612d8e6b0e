import { Mail, ReceiptText } from 'lucide-react'
import { useState } from 'react'
import type { ReceiptWay } from '#shared/audience/contract'
import { problemsIn } from '../../../ui/problems-in'
import { useAction } from '../../../ui/use-action'
import { useForm } from '../../../ui/use-form'
import { emailField, emailProblem } from '../account/fields'
import { Key } from '../parts/controls'
import { Field, Form } from '../parts/form'
import { boxOffice, tellFailure } from '../state/visit'
import { text } from '../words'

/** Offers a receipt after a payment in the foyer, because the card terminal's slip shows neither tickets nor tax. */
export function ReceiptOffer({ ways }: { ways: readonly ReceiptWay[] }) {
  const [step, setStep] = useState<'typing' | 'printed' | 'notPrinted' | 'mailed'>()
  const mail = (to: { email?: string }) => boxOffice.mailReceipt(to).then(() => setStep('mailed'))
  const print = useAction(() =>
    boxOffice
      .printReceipt({})
      .then(({ isPrinted }) => setStep(isPrinted ? 'printed' : 'notPrinted'), tellFailure),
  )
  const form = useForm({
    blank: () => ({ email: '' }),
    problemsOf: ({ email }) => problemsIn({ email: emailProblem(email) }),
    send: draft => mail(draft),
  })
  const say = text.receipt
  if (step === 'typing')
    return (
      <div className="w-96 max-w-full text-left">
        <Form title={say.mail} does={say.send} form={form}>
          <Field
            label={text.account.email}
            hint={say.hint}
            autoFocus
            {...emailField}
            {...form.field('email')}
          />
        </Form>
      </div>
    )
  return (
    <>
      <div className="flex flex-wrap justify-center gap-2">
        {ways.includes('paper') && (
          <Key icon={ReceiptText} isOff={print.busy || step === 'printed'} onClick={() => void print.run()}>
            {say.print}
          </Key>
        )}
        {ways.some(way => way !== 'paper') && (
          <Key
            icon={Mail}
            onClick={() => (ways.includes('typed-address') ? setStep('typing') : mail({}).catch(tellFailure))}
          >
            {say.mail}
          </Key>
        )}
      </div>
      <p role="status" className="font-semibold empty:sr-only">
        {step && say[step]}
      </p>
    </>
  )
}
