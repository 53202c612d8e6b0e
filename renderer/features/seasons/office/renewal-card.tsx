import { useState } from 'react'
import { Link } from 'wouter'
import { instantAt, localAt } from '#shared/base/local-time'
import { isRefusal } from '#shared/contract/refusals'
import type { Renewed } from '#shared/seasons/contract'
import type { Package } from '#shared/seasons/package'
import { useEvents } from '../../../stores/events'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { ConfirmPrompt, confirmIfNeeded } from '../../../ui/confirm-prompt'
import { DateTimeField } from '../../../ui/date-time-field'
import { fullMoment, venueNow } from '../../../ui/dates'
import { FailureCallout } from '../../../ui/failure-callout'
import { orderPath } from '../../../ui/paths'
import { named } from '../../../ui/text'
import { seasonsText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useChecked } from '../../../ui/use-form'
import { useRead } from '../../../ui/use-latest'
import { useSalesMark } from './use-sales-mark'

const text = seasonsText.renewal
const refusedAtOnce = ['SEASON_REFUSED', 'IN_THE_PAST', 'NOT_ON_SALE', 'NOT_FOUND', 'LIMIT_EXCEEDED'] as const

/** Reserves each subscriber's seats from the `before` package, and lists the subscribers who need a manager's attention. */
export function RenewalCard({
  pack,
  before,
  onRenewed,
}: {
  pack: Package
  before: Package
  onRenewed(): unknown
}) {
  const timeZone = useTimeZone()
  const [typed, setTyped] = useState(pack.renewsUntil ? localAt(Date.parse(pack.renewsUntil), timeZone) : '')
  const [done, setDone] = useState<Renewed>()
  const untilMs = instantAt(typed, timeZone) ?? 0
  const firstMs = useEvents(({ byId }) =>
    Math.min(
      ...pack.eventIds.flatMap(eventId => byId.get(eventId) ?? []).map(({ start }) => Date.parse(start)),
    ),
  )
  const toldMs = Date.parse(pack.renewsUntil ?? '')
  const isTooLate = firstMs < toldMs
  const foreseen = useRead(() => terminal.seasons.foresee({ packageId: pack.packageId }), useSalesMark(pack))
  function problemOfDeadline() {
    if (untilMs <= venueNow()) return text.noDeadline
    if (untilMs > firstMs) return text.afterFirst(fullMoment(firstMs, timeZone))
    return untilMs < toldMs && !isTooLate ? text.beforeTold : undefined
  }
  const renew = useAction(async () => {
    setDone(undefined)
    setDone(
      await terminal.seasons
        .renew({ packageId: pack.packageId, until: new Date(untilMs).toISOString() })
        .finally(() => Promise.all([onRenewed(), foreseen.run()])),
    )
  })
  // Any other failure can occur after some reservations have already been made.
  const { state: renewal } = renew
  const isCutOff =
    renewal.status === 'failed' && !refusedAtOnce.some(code => isRefusal(renewal.failure, code))
  const ask = !pack.renewsUntil ? text.ask : untilMs < toldMs ? text.askEarlier : text.askAgain
  const { problems, submit } = useChecked(
    () => {
      const until = problemOfDeadline()
      return until ? { until } : {}
    },
    () => confirmIfNeeded(ask(fullMoment(untilMs, timeZone)), renew.run),
  )
  return (
    <Card title={text.title} className="shrink-0 print:hidden">
      <form onSubmit={submit} noValidate className="grid gap-2 p-4">
        <p className="text-ink-soft">
          {pack.renewsUntil ? text.running(fullMoment(pack.renewsUntil, timeZone)) : text.about(before.name)}
        </p>
        {isTooLate && <Callout tone="warn" title={text.tooLate} />}
        <div className="flex items-start gap-3">
          <DateTimeField
            name="until"
            label={text.until}
            isEnd
            {...{ timeZone }}
            value={typed}
            error={problems.until}
            onValue={setTyped}
          />
          <Button type="submit" kind="primary" className="mt-5.5" busy={renew.busy}>
            {text.begin}
          </Button>
        </div>
        <ConfirmPrompt answers={{ ...text.answers, ...(ask !== text.ask && { yes: text.setDeadline }) }} />
        {isCutOff ? <Callout tone="danger" title={text.cutOff} /> : <FailureCallout state={renew.state} />}
        {done && (
          <>
            <Callout tone="ok" title={done.held > 0 ? text.done(done.held, done.owners) : text.noneMore}>
              {done.extended > 0 && text.extended(done.extended)}
            </Callout>
            <Exceptions outcome={done} titles={text} />
          </>
        )}
        {!done && !renew.busy && foreseen.answer && (
          <>
            <p className="text-label">{text.would(foreseen.answer.held, foreseen.answer.owners)}</p>
            <Exceptions outcome={foreseen.answer} titles={text.foreseen} />
          </>
        )}
      </form>
    </Card>
  )
}

/** The subscribers who need a manager's attention. */
function Exceptions({ outcome, titles }: { outcome: Renewed; titles: typeof text.foreseen }) {
  return (
    <>
      <Names
        title={titles.notRenewed}
        rows={outcome.notRenewed.map(subscriber => ({
          ...subscriber,
          why: `${subscriber.seats.map(named).join('; ')}: ${text.why[subscriber.why]}${subscriber.others > 0 ? `. ${text.others(subscriber.others)}` : ''}`,
        }))}
      />
      <Names title={titles.moved} rows={outcome.moved} />
      <Names title={titles.unwritten} rows={outcome.unwritten} />
    </>
  )
}

function Names({
  title,
  rows,
}: {
  title: string
  rows: { name?: string | undefined; orderId: string; why?: string }[]
}) {
  if (rows.length === 0) return null
  return (
    <section aria-label={title}>
      <h3 className="text-label">{title}</h3>
      <ul className="max-h-40 overflow-y-auto">
        {rows.map(({ name = seasonsText.subscribers.noName, orderId, why }) => (
          <li key={`${orderId} ${why}`}>
            <Link href={orderPath(orderId)} className="text-accent underline">
              {name}
            </Link>
            {why && ` · ${why}`}
          </li>
        ))}
      </ul>
    </section>
  )
}
