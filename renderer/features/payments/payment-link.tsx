import { Link2 } from 'lucide-react'
import { useRef, useState } from 'react'
import { readableAddress } from '#shared/base/readable-address'
import { useOrderMail } from '../../stores/mail'
import { usePayments } from '../../stores/payments'
import { useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Tag } from '../../ui/chip'
import type { Chord } from '../../ui/chord'
import { classes } from '../../ui/classes'
import { CopyButton } from '../../ui/copy-button'
import { dayAndTime, venueNow } from '../../ui/dates'
import { AddressForm, useEmailing } from '../../ui/emailing'
import { FailureCallout } from '../../ui/failure-callout'
import { keysWaitFor } from '../../ui/next-screen'
import { formatMoney } from '../../ui/text'
import { stripeText } from '../../ui/text/later'
import { useOwnKeys } from '../../ui/use-own-keys'

const text = stripeText.link
/** Long enough to learn that an address is needed. A slow response from Stripe must not hold up the next sale. */
const keysWaitMs = 1_000
const doublePressMs = 3_000

interface PaymentLinkProps {
  /** A reserved or invoiced order. */
  orderId: string
  /** For a page that keeps the focus in a text field, where the usual shortcut means redo. */
  keys?: Chord
  className?: string
  /** Set by a page that knows the order is still unpaid, so that a link that disappears has not been used. */
  isUnpaid?: boolean
  /** Reports a failure that arrives after the component has gone. */
  onLateFailure?(failure: unknown): void
}

/** Emails an order's payment link, and shows the open one. Renders nothing unless Stripe is set up. */
export const PaymentLink = (props: PaymentLinkProps) =>
  usePayments()?.mode && <Offered key={props.orderId} {...props} />

function Offered({ orderId, keys = 'Ctrl+Y', className, isUnpaid, onLateFailure }: PaymentLinkProps) {
  const payments = usePayments()
  const mail = useOrderMail(orderId)
  const timeZone = useTimeZone()
  const link = payments?.links.find(one => one.orderId === orderId)
  const [hadLink, setHadLink] = useState(false)
  if (link && !hadLink) setHadLink(true)
  const isSimulation = payments?.mode === 'simulation'
  const address = readableAddress(mail?.messages[0]?.address)
  const sentAt = useRef(Number.NEGATIVE_INFINITY)
  const { isAsking, setAsking, ...sending } = useEmailing(async request => {
    await terminal.payments.emailLink({ ...request, orderId }).catch((failure: unknown) => {
      if (!root.current) onLateFailure?.(failure)
      throw failure
    })
    sentAt.current = performance.now()
  })
  const send = (typed?: string) =>
    keysWaitFor(
      Promise.race([
        sending.run(typed),
        new Promise<boolean>(resolve => setTimeout(resolve, keysWaitMs, true)),
      ]),
    )
  // Sending again shows the address first, because a wrong one is the usual reason.
  function press() {
    if (performance.now() - sentAt.current < doublePressMs) return
    if (link && address) setAsking(true)
    else send()
  }
  const root = useOwnKeys({ [keys]: press })
  return (
    <section
      ref={root}
      aria-label={text.title}
      className={classes('grid shrink-0 grid-cols-1 gap-1.5', className)}
    >
      {link && (
        <p role="status" className="flex items-center gap-2">
          <span className="min-w-0 grow [overflow-wrap:anywhere]">
            {text.open(
              formatMoney(link.amountMinor, link.currency),
              dayAndTime(link.at, venueNow(), timeZone),
            )}
            {address && <bdi className="block text-ink-soft text-meta">{address}</bdi>}
          </span>
          <CopyButton text={link.url} label={text.copy} done={text.copied} />
        </p>
      )}
      {hadLink && !link && isUnpaid && (
        <p role="status" className="text-warn">
          {text.ended}
        </p>
      )}
      {isAsking ? (
        <AddressForm
          before={address ?? ''}
          busy={sending.busy}
          onSend={send}
          onLeave={() => setAsking(false)}
        />
      ) : (
        <div className="flex flex-wrap items-center gap-1.5">
          {link && isSimulation && (
            <Button size="small" kind="primary" onClick={() => window.open(link.url, '_blank', 'noopener')}>
              {text.openPage}
            </Button>
          )}
          <Button
            size="small"
            icon={<Link2 size={14} aria-hidden />}
            keys={keys}
            busy={sending.busy}
            onClick={press}
          >
            {link ? text.again : text.send}
          </Button>
          {isSimulation && <Tag tone="accent">{text.simulation}</Tag>}
        </div>
      )}
      <FailureCallout state={sending.state} />
      {link && mail?.hasServer === false && <p className="text-meta text-warn">{text.noServer}</p>}
    </section>
  )
}
