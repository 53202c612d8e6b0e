import type { ReactNode } from 'react'
import { readableAddress } from '#shared/base/readable-address'
import type { MailRow } from '#shared/mail/contract'
import type { MailState } from '#shared/mail/mail'
import { terminal } from '../transport'
import { Button } from './button'
import { Tag, type Tone } from './chip'
import { dayAndTime, venueNow } from './dates'
import { FailureCallout } from './failure-callout'
import { mailText as text } from './text/later'
import { useAction } from './use-action'

const tones: Partial<Record<MailState, Tone>> = { sent: 'ok', uncertain: 'warn', bounced: 'danger' }

export const MailTag = ({ state }: { state: MailState }) => (
  <Tag tone={tones[state] ?? 'neutral'}>{text.states[state]}</Tag>
)

interface MailMessageProps {
  message: MailRow
  timeZone: string
  /** The message's subject, if the screen does not already show it. */
  about?: ReactNode
  /** Additional buttons. */
  children?: ReactNode
}

/** An email in a list, with its recipient, delivery status and available actions. */
export function MailMessage({ message, timeZone, about: subject, children }: MailMessageProps) {
  const { about, mailId, state, address, name, problem, changedAt, nextTryAt, isSettled } = message
  const act = useAction(async (how: 'again' | 'settle') => void (await terminal.mail[how]({ about, mailId })))
  const when = (instant: string) => dayAndTime(instant, venueNow(), timeZone)
  // An erased message no longer has an address.
  const isOpen = address !== undefined && !isSettled
  const again = nextTryAt ? text.tryNow : isOpen && state === 'uncertain' && text.sendAgain
  const isTrouble = isOpen && (state === 'uncertain' || state === 'bounced')
  const settle = state === 'waiting' ? text.withdraw : isTrouble && text.settle
  return (
    <li className="grid grid-cols-1 gap-1 border-line border-b px-4 py-2 last:border-b-0">
      <div className="flex min-h-7 flex-wrap items-center gap-x-2.5 gap-y-1">
        <MailTag state={state} />
        {subject}
        <bdi className="min-w-0 select-text font-[550] [overflow-wrap:anywhere]">
          {readableAddress(address) ?? name}
        </bdi>
        <time dateTime={changedAt} className="text-ink-faint text-meta">
          {when(changedAt)}
        </time>
        <span className="ml-auto flex gap-1.5">
          {again && (
            <Button size="small" disabled={act.busy} onClick={() => void act.run('again')}>
              {again}
            </Button>
          )}
          {settle && (
            <Button size="small" disabled={act.busy} onClick={() => void act.run('settle')}>
              {settle}
            </Button>
          )}
          {children}
        </span>
      </div>
      {problem && (
        <p className="text-ink-soft">
          {text.causes[problem.cause]} {nextTryAt && text.nextTry(when(nextTryAt))}
        </p>
      )}
      {problem?.answer && (
        <p className="select-text text-ink-faint text-meta [overflow-wrap:anywhere]">
          {text.answer(problem.answer)}
        </p>
      )}
      <FailureCallout state={act.state} />
    </li>
  )
}
