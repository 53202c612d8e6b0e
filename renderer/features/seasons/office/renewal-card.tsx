import { useState } from 'react'
import { Link } from 'wouter'
import { instantAt, localAt } from '#shared/base/local-time'
import type { Renewed } from '#shared/seasons/contract'
import type { Package } from '#shared/seasons/package'
import { useEvents } from '../../../stores/events'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { DateTimeField } from '../../../ui/date-time-field'
import { fullMoment } from '../../../ui/dates'
import { Doubt, unlessDoubtful } from '../../../ui/doubt'
import { FailureCallout } from '../../../ui/failure-callout'
import { orderPath } from '../../../ui/paths'
import { named } from '../../../ui/text'
import { seasonsText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useChecked } from '../../../ui/use-form'

const text = seasonsText.renewal

/** Reserves the seats of the package `before` for their owners, and says who needs a manager's hand. */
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
  const isTooLate = useEvents(({ byId }) =>
    pack.eventIds.some(
      eventId => Date.parse(byId.get(eventId)?.start ?? '') < Date.parse(pack.renewsUntil ?? ''),
    ),
  )
  const renew = useAction(async () => {
    setDone(undefined)
    setDone(
      await terminal.seasons
        .renew({ packageId: pack.packageId, until: new Date(untilMs).toISOString() })
        .finally(onRenewed),
    )
  })
  const { problems, submit } = useChecked(
    () => (untilMs > Date.now() ? {} : { until: text.noDeadline }),
    () =>
      unlessDoubtful((pack.renewsUntil ? text.askAgain : text.ask)(fullMoment(untilMs, timeZone)), renew.run),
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
        <Doubt answers={text.answers} />
        <FailureCallout state={renew.state} />
        {done && (
          <>
            <Callout tone="ok" title={done.held > 0 ? text.done(done.held, done.owners) : text.noneMore}>
              {done.extended > 0 && text.extended(done.extended)}
            </Callout>
            <Names
              title={text.notRenewed}
              rows={done.notRenewed.map(own => ({
                ...own,
                why: `${own.seats.map(named).join('; ')}: ${text.why[own.why]}${own.others > 0 ? `. ${text.others(own.others)}` : ''}`,
              }))}
            />
            <Names title={text.moved} rows={done.moved} />
            <Names title={text.unwritten} rows={done.unwritten} />
          </>
        )}
      </form>
    </Card>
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
          <li key={orderId}>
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
