import { BellOff } from 'lucide-react'
import { useCallback } from 'react'
import { salesEndMs } from '#shared/events/event'
import { placesLimit, type Subscription } from '#shared/notifications/contract'
import { useEvents } from '../../../stores/events'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Button, IconButton } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { CheckBox } from '../../../ui/check-box'
import { shortDay, timeOfDay } from '../../../ui/dates'
import { FailureCallout } from '../../../ui/failure-callout'
import { NumberField, typedCount } from '../../../ui/number-field'
import { Select } from '../../../ui/select'
import { named } from '../../../ui/text'
import { subscriptionsText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useForm } from '../../../ui/use-form'
import { useNow } from '../../../ui/use-now'
import { useAnswer } from '../use-answer'

/** The events that a customer has subscribed to, and a form to add a subscription. Use a different `key` for each customer. */
export function SubscriptionsCard({ username, hasEmail }: { username: string; hasEmail: boolean }) {
  const labelOf = useEventLabel()
  const { answer, state, reload } = useAnswer(
    useCallback(() => terminal.notifications.subscriptions({ username }), [username]),
  )
  const { subscriptions = [], getsSales } = answer ?? {}
  const changing = useAction(async (call: () => Promise<unknown>) => {
    await call()
    await reload()
  })
  return (
    <Card title={text.title}>
      <div className="grid gap-3 p-4">
        <p className="text-ink-soft text-meta">{hasEmail ? text.intro : `${text.intro} ${text.noEmail}`}</p>
        {subscriptions.length > 0 && (
          <ul className="grid gap-1">
            {subscriptions.map(subscription => (
              <li key={subscription.eventId} className="flex min-w-0 items-center justify-between gap-3">
                <p className="wrap-anywhere grid">
                  {labelOf(subscription)}
                  {subscription.limit !== undefined && (
                    <span className="text-ink-faint text-meta">
                      {(subscription.isReached ? text.reached : text.waits)(subscription.limit)}
                    </span>
                  )}
                  {subscription.waitsForPlaces && (
                    <span className="text-ink-faint text-meta">{text.waitsForPlaces}</span>
                  )}
                </p>
                <IconButton
                  label={text.end(labelOf(subscription))}
                  onClick={() =>
                    void changing.run(() =>
                      terminal.notifications.unsubscribe({ username, eventId: subscription.eventId }),
                    )
                  }
                >
                  <BellOff size={16} aria-hidden />
                </IconButton>
              </li>
            ))}
          </ul>
        )}
        {subscriptions.length > 1 && (
          <Button
            className="justify-self-start"
            icon={<BellOff size={16} aria-hidden />}
            onClick={() => void changing.run(() => terminal.notifications.unsubscribeAll({ username }))}
          >
            {text.endAll}
          </Button>
        )}
        {getsSales !== undefined && (
          <CheckBox
            label={text.getsSales}
            checked={getsSales}
            onChecked={isWanted =>
              void changing.run(() => terminal.notifications.setSalesMail({ username, isWanted }))
            }
          />
        )}
        <FailureCallout state={changing.state.status === 'failed' ? changing.state : state} />
        <SubscribeForm username={username} onDone={reload} />
      </div>
    </Card>
  )
}

function SubscribeForm({ username, onDone }: { username: string; onDone(): Promise<void> }) {
  const { ids, byId } = useEvents()
  const labelOf = useEventLabel()
  const now = useNow(60_000)
  const options = ids.flatMap(eventId => {
    const event = byId.get(eventId)
    const isComing =
      event && event.status !== 'cancelled' && Math.max(Date.parse(event.start), salesEndMs(event)) > now
    return isComing ? { value: eventId, label: labelOf(event) } : []
  })
  const form = useForm({
    blank: () => ({ eventId: '', limit: '' }),
    problemsOf: ({ eventId, limit }) => ({
      ...(!eventId && { eventId: text.noEvent }),
      ...(limit.trim() && !placesLimit.safeParse(typedCount(limit)).success && { limit: text.noNumber }),
    }),
    async send({ eventId, limit }) {
      await terminal.notifications.subscribe({ username, eventId, limit: typedCount(limit) })
      await onDone()
    },
  })
  return (
    <form noValidate onSubmit={form.submit} className="grid gap-3">
      <div className="grid gap-1">
        <Select
          {...form.field('eventId')}
          label={text.event}
          options={[{ value: '', label: '' }, ...options]}
        />
        {form.problems.eventId && (
          <p role="alert" className="text-danger text-meta">
            {form.problems.eventId}
          </p>
        )}
      </div>
      <NumberField {...form.field('limit')} label={text.limit} hint={text.limitHint} />
      <FailureCallout state={form.action.state} />
      <Button type="submit" keys="Enter" busy={form.action.busy} className="justify-self-start">
        {text.subscribe}
      </Button>
    </form>
  )
}

function useEventLabel() {
  const timeZone = useTimeZone()
  return ({ name, start }: Pick<Subscription, 'name' | 'start'>) =>
    `${named(name)} · ${shortDay(start, timeZone)} ${timeOfDay(start, timeZone)}`
}
