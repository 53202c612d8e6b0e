import { useState } from 'react'
import { flushSync } from 'react-dom'
import { instantAt, localAt } from '#shared/base/local-time'
import type { Concerned } from '#shared/cancelling/contract'
import { reasonForGuests } from '#shared/events/event'
import { sum } from '#shared/orders/worth'
import { doorsMs } from '#shared/waiting/times'
import { useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { DateTimeField } from '../../ui/date-time-field'
import { daysBetween, fullMoment, venueNow } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { KeyedButton } from '../../ui/keyed-button'
import { momentProblem } from '../../ui/moment-problem'
import { keysWaitFor } from '../../ui/next-screen'
import { formatMoney } from '../../ui/text'
import { laterText, ordersText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { whenOf } from '../events/production/overlap-question'
import { sumsOf } from './lists'
import { Question } from './question'

const { cancel, postpone } = laterText.cancellingText
const monthMs = 30.44 * 86_400_000
/** Warn about dates at least this far ahead, because a past date entered without a year is taken to mean next year. */
const farMonths = 9

interface DecisionProps {
  concerned: Concerned
  onDone(): Promise<void>
}
type ActProps = DecisionProps & { onLeave(): void }

/** A manager's two options: cancel or postpone. */
export function Decision(props: DecisionProps) {
  const [act, setAct] = useState<'cancel' | 'postpone'>()
  const onLeave = () => setAct(undefined)
  if (act === 'cancel') return <Cancel {...props} onLeave={onLeave} />
  if (act === 'postpone') return <Postpone {...props} onLeave={onLeave} />
  return (
    <div className="flex gap-2">
      <KeyedButton keys="Alt+V" onPress={() => setAct('postpone')}>
        {postpone.open}
      </KeyedButton>
      <KeyedButton kind="danger" keys="Alt+X" onPress={() => setAct('cancel')}>
        {cancel.open}
      </KeyedButton>
    </div>
  )
}

/** The reason given in the email to customers. The field is hidden if the venue does not send email. */
function useReason({ sendsMail }: Concerned) {
  const [typed, setTyped] = useState('')
  const field = sendsMail && (
    <div className="mt-1.5 max-w-xl text-ink">
      <TextField
        autoFocus
        label={laterText.cancellingText.reason}
        maxLength={reasonForGuests.maxLength ?? undefined}
        value={typed}
        onValue={setTyped}
      />
    </div>
  )
  return { reason: typed.trim() || undefined, field }
}

function Cancel({ concerned, onDone, onLeave }: ActProps) {
  const { eventId, currency } = concerned.event
  const { reason, field } = useReason(concerned)
  const { run, busy, state } = useAction(async () => {
    await terminal.events.cancel({ eventId, reason })
    await onDone()
    onLeave()
  })
  const tickets = sum(concerned.parties.map(party => party.keptTickets))
  const timeZone = useTimeZone()
  const { start } = concerned.event
  const warning =
    daysBetween(start, venueNow(), timeZone) > 0
      ? cancel.isPast(fullMoment(start, timeZone))
      : doorsMs(concerned.event) <= venueNow() && cancel.hasBegun
  const ask = cancel.ask(tickets, formatMoney(sumsOf(concerned).openMinor, currency))
  return (
    <>
      <Question
        ask={ask}
        warnings={warning ? [warning] : []}
        answers={cancel.answers}
        busy={busy}
        onYes={() => void run()}
        onNo={onLeave}
      >
        {field}
      </Question>
      <FailureCallout state={state} />
    </>
  )
}

function Postpone({ concerned, onDone, onLeave }: ActProps) {
  const { event } = concerned
  const { reason, field } = useReason(concerned)
  const { eventId } = event
  const timeZone = useTimeZone()
  const [seenStart] = useState(event.start)
  const [typed, setTyped] = useState('')
  const [problem, setProblem] = useState<string>()
  const [asked, setAsked] = useState<{ start: string; warnings: string[] }>()
  const isEarlier = (start: string) => Date.parse(start) < Date.parse(seenStart)
  const checking = useAction(async () => {
    const start = new Date(instantAt(typed, timeZone) ?? seenStart).toISOString()
    const wrong =
      momentProblem(typed, timeZone) ??
      (Date.parse(start) === Date.parse(seenStart) ? postpone.same : undefined) ??
      (Date.parse(start) <= venueNow() ? postpone.past : undefined)
    setProblem(wrong)
    if (wrong) return
    const months = Math.round((Date.parse(start) - Date.parse(seenStart)) / monthMs)
    const ofDate = [
      Date.parse(seenStart) < venueNow() ? postpone.isPast(fullMoment(seenStart, timeZone)) : undefined,
      isEarlier(start) ? postpone.earlier.warning(fullMoment(seenStart, timeZone)) : undefined,
      months >= farMonths ? postpone.far(months) : undefined,
    ]
    const check = terminal.cancelling.checkDate({ eventId, start })
    // Accept a confirmation that was typed ahead, unless there is a warning to read first.
    keysWaitFor(
      check.then(
        found => !found.overlaps && !found.otherPlan && !ofDate.some(Boolean),
        () => false,
      ),
    )
    const { overlaps, otherPlan } = await check
    const warnings = [
      ...ofDate,
      overlaps && postpone.overlaps(overlaps.name, whenOf(overlaps, timeZone)),
      otherPlan && postpone.otherPlan(otherPlan.name),
    ]
    flushSync(() => setAsked({ start, warnings: warnings.filter(warning => warning !== undefined) }))
  })
  const postponing = useAction(async (start: string) => {
    await terminal.cancelling.postpone({ eventId, seenStart, start, reason })
    await onDone()
    onLeave()
  })
  if (asked) {
    const { start, warnings } = asked
    const { ask, answers } = isEarlier(start) ? postpone.earlier : postpone
    return (
      <>
        <Question
          ask={ask(fullMoment(start, timeZone))}
          warnings={warnings}
          answers={answers}
          busy={postponing.busy}
          onYes={() => void postponing.run(start)}
          onNo={() => setAsked(undefined)}
        >
          {field}
        </Question>
        <FailureCallout state={postponing.state} />
      </>
    )
  }
  return (
    <form
      className="grid gap-2"
      onSubmit={submit => {
        submit.preventDefault()
        void checking.run()
      }}
    >
      <div className="max-w-xs">
        <DateTimeField
          label={postpone.start}
          isStart
          keepsNearTime
          keepsNearDay
          autoFocus
          timeZone={timeZone}
          near={localAt(Date.parse(seenStart), timeZone)}
          value={typed}
          error={problem}
          onValue={setTyped}
        />
      </div>
      <div className="flex gap-2">
        <Button type="submit" kind="primary" keys="Enter" busy={checking.busy}>
          {ordersText.goOn}
        </Button>
        <KeyedButton keys="Escape" onPress={onLeave}>
          {ordersText.leave}
        </KeyedButton>
      </div>
      <FailureCallout state={checking.state} />
    </form>
  )
}
