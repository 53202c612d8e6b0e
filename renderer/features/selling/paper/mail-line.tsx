import { Mail } from 'lucide-react'
import { useState } from 'react'
import { newId } from '#shared/base/ids'
import { mailAddress } from '#shared/base/mail-address'
import { readableAddress } from '#shared/base/readable-address'
import { useOrderMail } from '../../../stores/mail'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { TextField } from '../../../ui/field'
import { FormFoot } from '../../../ui/form-foot'
import { MailTag } from '../../../ui/mail-message'
import { counterText } from '../../../ui/text'
import { failureSentence } from '../../../ui/text/failures'
import { mailText as text } from '../../../ui/text/later'
import { useFormAction } from '../../../ui/use-form-action'
import { useCounterForm } from '../use-counter-form'
import { useMailing } from './mailing'

const onLeave = () => useMailing.setState({ isAsking: false })

/** Asks for an email address for a sale's documents, then shows the delivery status. */
export function MailLine({ orderId }: { orderId: string }) {
  const { isAsking } = useMailing()
  const mail = useOrderMail(orderId)
  const [last] = mail?.messages ?? []
  if (isAsking) return <AddressForm orderId={orderId} before={readableAddress(last?.address) ?? ''} />
  if (!last) return null
  const why = last.problem ? text.causes[last.problem.cause] : !mail?.hasServer && text.noServer
  return (
    <section
      role="status"
      aria-label={text.title}
      className="shrink-0 border-line border-b py-2 pr-3 pl-4 text-meta"
    >
      <p className="flex items-center gap-2 text-ink-soft">
        <Mail aria-hidden className="size-4 shrink-0 text-ink-faint" />
        <bdi className="min-w-0 grow truncate">{readableAddress(last.address)}</bdi>
        <MailTag state={last.state} />
      </p>
      {why && <p className="pt-1 pl-6 text-ink-soft">{why}</p>}
    </section>
  )
}

function AddressForm({ orderId, before }: { orderId: string; before: string }) {
  const [operationId] = useState(newId)
  const [typed, setTyped] = useState(before)
  const [isWrong, setWrong] = useState(false)
  const { state, busy, run } = useFormAction(async (address: string) => {
    await terminal.mail.send({ operationId, orderId, address })
    useMailing.setState({ isAsking: false, isQueued: true })
  })
  const submit = () => {
    const { data: address } = mailAddress.safeParse(typed)
    setWrong(!address)
    if (address) void run(address)
  }
  const form = useCounterForm(submit, onLeave)
  return (
    <form
      {...form}
      autoComplete="off"
      aria-label={text.sendOrder}
      className="grid shrink-0 gap-2 border-line border-b px-4 py-2.5"
    >
      <TextField
        autoFocus
        onFocus={event => event.target.select()}
        label={text.address}
        size="touch"
        inputMode="email"
        spellCheck={false}
        value={typed}
        onValue={setTyped}
        error={isWrong ? text.wrongAddress : undefined}
      />
      <FormFoot
        failure={state.status === 'failed' ? failureSentence(state.failure) : undefined}
        onLeave={onLeave}
      >
        <Button type="submit" kind="primary" size="touch" keys={counterText.keys.enter} busy={busy}>
          {text.send}
        </Button>
      </FormFoot>
    </form>
  )
}
