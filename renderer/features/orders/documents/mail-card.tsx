import { Mail } from 'lucide-react'
import { useRef } from 'react'
import { readableAddress } from '#shared/base/readable-address'
import type { MailList } from '#shared/mail/contract'
import { mailedPapers } from '#shared/mail/mail'
import type { Order } from '#shared/orders/order'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { AddressForm, useEmailing } from '../../../ui/emailing'
import { FailureCallout } from '../../../ui/failure-callout'
import { MailMessage } from '../../../ui/mail-message'
import { keysWaitFor } from '../../../ui/next-screen'
import { mailText as text } from '../../../ui/text/later'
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
  const pressedAt = useRef(Number.NEGATIVE_INFINITY)
  const sendButton = useRef<HTMLButtonElement>(null)
  const { isAsking, setAsking, ...sending } = useEmailing(async request => {
    await terminal.mail.send({ ...request, orderId })
    pressedAt.current = performance.now()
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
          className="p-4"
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
