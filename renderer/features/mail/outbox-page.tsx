import { useState } from 'react'
import { Link } from 'wouter'
import type { MailRow } from '#shared/mail/contract'
import { useOutbox } from '../../stores/shown-states'
import { useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { CheckBox } from '../../ui/check-box'
import { dayAndTime, venueNow } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { KeyedButton } from '../../ui/keyed-button'
import { MailMessage } from '../../ui/mail-message'
import { Page } from '../../ui/page'
import { orderPath } from '../../ui/paths'
import { mailText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { LetterPage } from './letter-page'

const text = mailText.outbox
const kinds: Partial<Record<string, string>> = text.kinds

/** The venue's undelivered emails: first those that need attention, then those still queued. */
export function OutboxPage() {
  const outbox = useOutbox()
  const timeZone = useTimeZone()
  const [opened, setOpened] = useState<MailRow>()
  if (opened) return <LetterPage message={opened} onBack={() => setOpened(undefined)} />
  const { messages = [], count = 0, stop } = outbox ?? {}
  return (
    <Page title={text.title} intro={text.intro}>
      <div className="-mx-4 -mb-4 min-h-0 grow overflow-y-auto px-4 pb-4">
        {outbox && (
          <div className="grid max-w-220 grid-cols-1 gap-3">
            {!outbox.hasServer && (
              <Callout tone="warn" title={text.noServer}>
                {text.noServerNext}
              </Callout>
            )}
            {stop && (
              <Callout tone="warn" title={text.stopped}>
                <p>
                  {mailText.causes[stop.cause]}{' '}
                  {stop.tryAt && mailText.nextTry(dayAndTime(stop.tryAt, venueNow(), timeZone))}
                </p>
                {stop.answer && (
                  <p className="select-text text-meta wrap-anywhere">{mailText.answer(stop.answer)}</p>
                )}
              </Callout>
            )}
            {outbox.hasServer && count > 0 && (
              <AllAgain hasUncertain={messages.some(({ state }) => state === 'uncertain')} />
            )}
            <Card>
              {messages.length === 0 && <p className="px-4 py-6 text-ink-soft">{text.empty}</p>}
              <ul>
                {messages.map(message => (
                  <MailMessage
                    key={`${message.about} ${message.mailId}`}
                    message={message}
                    timeZone={timeZone}
                    about={<About message={message} />}
                  >
                    <Button size="small" onClick={() => setOpened(message)}>
                      {text.read}
                    </Button>
                  </MailMessage>
                ))}
              </ul>
            </Card>
            {count > messages.length && <p className="text-ink-soft">{text.more(count - messages.length)}</p>}
          </div>
        )}
      </div>
    </Page>
  )
}

function AllAgain({ hasUncertain }: { hasUncertain: boolean }) {
  const [isTicked, setIsTicked] = useState(false)
  const { state, busy, run } = useAction(async () => {
    await terminal.mail.allAgain({ withUncertain: hasUncertain && isTicked })
    setIsTicked(false)
  })
  return (
    <>
      <div className="flex flex-wrap items-center gap-3">
        <KeyedButton keys="Alt+S" busy={busy} onPress={() => void run()}>
          {text.allAgain}
        </KeyedButton>
        {hasUncertain && <CheckBox label={text.withUncertain} checked={isTicked} onChecked={setIsTicked} />}
      </div>
      <FailureCallout state={state} />
    </>
  )
}

function About({ message: { order, kind } }: { message: MailRow }) {
  if (!order) return <span className="text-ink-soft">{kinds[kind] ?? mailText.title}</span>
  return (
    <Link
      href={orderPath(order.orderId)}
      className="text-ink-soft underline underline-offset-2 hover:text-ink"
    >
      {kind === 'payment-link' ? `${kinds[kind]} · ${order.number}` : text.order(order.number)}
    </Link>
  )
}
