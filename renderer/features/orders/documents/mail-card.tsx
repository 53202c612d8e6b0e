import { Mail } from 'lucide-react'
import { useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { newId } from '#shared/base/ids'
import { mailAddress } from '#shared/base/mail-address'
import { readableAddress } from '#shared/base/readable-address'
import { isRefusal } from '#shared/contract/refusals'
import type { MailList } from '#shared/mail/contract'
import { mailedPapers } from '#shared/mail/mail'
import type { Order } from '#shared/orders/order'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { MailMessage } from '../../../ui/mail-message'
import { keysWaitFor } from '../../../ui/next-screen'
import { ordersText, mailText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useChecked } from '../../../ui/use-form'
import { usePageKeys } from '../../../ui/use-page-keys'
import { keysBesideActs } from '../rules/acts'

/** A repeated request within this time is treated as a double press and ignored. */
const doublePressMs = 3_000

/** Emails with the order's own documents have no label here. */
const kindNames: Partial<Record<string, string>> = text.outbox.kinds

/** A warning at the top of an order's page when its last email was not delivered, or may not have been. */
export function MailCallout({ mail }: { mail: MailList | undefined }) {
  const [last] = mail?.messages ?? []
  if (!last || last.isSettled || (last.state !== 'bounced' && last.state !== 'uncertain')) return null
  return (
    <Callout tone="warn" title={text[last.state]}>
      {last.problem && text.causes[last.problem.cause]}
    </Callout>
  )
}

/** An order's emails, and the shortcut for sending its documents. */
export function MailCard({ order, mail }: { order: Order; mail: MailList }) {
  const { orderId } = order
  const { messages, hasServer } = mail
  const timeZone = useTimeZone()
  const [isAsking, setAsking] = useState(false)
  const pressedAt = useRef(Number.NEGATIVE_INFINITY)
  const sendButton = useRef<HTMLButtonElement>(null)
  const [operationId, setOperationId] = useState(newId)
  const sending = useAction(async (address?: string) => {
    try {
      await terminal.mail.send({ operationId, orderId, address })
      pressedAt.current = performance.now()
      setOperationId(newId())
      setAsking(false)
    } catch (failure) {
      if (!isRefusal(failure, 'NO_MAIL_ADDRESS')) throw failure
      flushSync(() => setAsking(true))
    }
  })
  const canSend = mailedPapers(order).length > 0
  const send = () => {
    if (performance.now() - pressedAt.current < doublePressMs) return
    sendButton.current?.scrollIntoView({ block: 'center' })
    // Queue the next key presses. They may be an email address, whose letters must not trigger a refund.
    keysWaitFor(sending.run())
  }
  usePageKeys({ [keysBesideActs.mail]: canSend && send })
  if (!canSend && messages.length === 0) return null
  const buttons = canSend && !isAsking && (
    <span className="flex gap-1.5">
      <Button kind="quiet" size="small" onClick={() => setAsking(true)}>
        {text.otherAddress}
      </Button>
      <Button
        ref={sendButton}
        size="small"
        icon={<Mail size={14} aria-hidden />}
        keys={keysBesideActs.mail}
        onClick={send}
      >
        {messages.length > 0 ? text.sendAgain : text.send}
      </Button>
    </span>
  )
  return (
    <Card title={text.title} aside={buttons} className="shrink-0 [&>header:last-child]:border-b-0">
      {isAsking && (
        <AddressForm
          before={readableAddress(messages[0]?.address) ?? ''}
          busy={sending.busy}
          onSend={address => keysWaitFor(sending.run(address))}
          onLeave={() => setAsking(false)}
        />
      )}
      {sending.state.status === 'failed' && (
        <div className="p-4">
          <FailureCallout state={sending.state} />
        </div>
      )}
      {messages.length > 0 && (
        <ul aria-live="polite">
          {messages.map(message => (
            <MailMessage
              key={message.mailId}
              message={message}
              timeZone={timeZone}
              about={kindNames[message.kind]}
            />
          ))}
        </ul>
      )}
      {!hasServer && messages[0]?.state === 'waiting' && (
        <p className="px-4 pb-3 text-ink-soft">{text.noServer}</p>
      )}
    </Card>
  )
}

function AddressForm(props: {
  before: string
  busy: boolean
  onSend(address: string): void
  onLeave(): void
}) {
  const { before, busy, onSend, onLeave } = props
  const [typed, setTyped] = useState(before)
  const { problems, submit } = useChecked(
    () => (mailAddress.safeParse(typed).success ? {} : { address: text.wrongAddress }),
    () => onSend(typed),
  )
  return (
    <form
      onSubmit={submit}
      onKeyDown={event => {
        if (event.key !== 'Escape') return
        event.preventDefault()
        onLeave()
      }}
      noValidate
      autoComplete="off"
      className="grid grid-cols-[minmax(0,1fr)_auto_auto] gap-1.5 p-4"
    >
      <TextField
        autoFocus
        onFocus={event => event.target.select()}
        label={text.address}
        labelShown={false}
        placeholder={text.address}
        name="address"
        inputMode="email"
        spellCheck={false}
        value={typed}
        onValue={setTyped}
        error={problems.address}
      />
      <Button type="submit" kind="primary" keys={ordersText.keys.enter} busy={busy}>
        {text.send}
      </Button>
      <Button keys={ordersText.keys.escape} onClick={onLeave}>
        {text.cancel}
      </Button>
    </form>
  )
}
