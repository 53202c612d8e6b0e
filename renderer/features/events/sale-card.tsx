import { Ban, CalendarPlus, Copy, Lock, LockOpen, Mail, Trash2 } from 'lucide-react'
import { useLocation } from 'wouter'
import { isListed } from '#shared/events/event'
import { availabilityIn } from '../../sale/rules/area-counts'
import type { PlannedInventory } from '../../stores/inventory'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { FailureCallout } from '../../ui/failure-callout'
import { Meter } from '../../ui/meter'
import { cancellingPath, circularPath } from '../../ui/paths'
import { count } from '../../ui/text'
import { eventsText, laterText, meaningOf, productionText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useNow } from '../../ui/use-now'
import { GuestLink } from './guest-link'
import { SaleTag } from './sale-tag'
import { hasBuyers, totalsOf } from './totals'

const text = eventsText.sale

/** An event's live sales, and the actions that apply to the whole event. */
export function SaleCard({ inventory }: { inventory: PlannedInventory }) {
  const { event } = inventory
  const { eventId, status } = event
  const [, navigate] = useLocation()
  const now = useNow(60_000)
  const totals = totalsOf(inventory)
  const { left, access, unpriced } = availabilityIn(inventory, inventory.ticketTypes)
  const setState = useAction(
    async (state: 'on-sale' | 'closed') => void (await terminal.events.setEventState({ eventId, state })),
  )
  const remove = useAction(async () => {
    await terminal.events.remove({ eventId })
    navigate('/manage/events')
  })
  const isCalledOff = Boolean(event.cancellation || event.postponement)
  const isOpen = status === 'on-sale'
  const isOver = status === 'archived' || (status !== 'draft' && !isListed(event, now))
  return (
    <Card title={text.title} aside={<SaleTag sale={event} now={now} />}>
      <div className="grid gap-3 p-4">
        <div className="grid gap-1.5">
          <Meter share={totals.capacity === 0 ? 0 : totals.sold / totals.capacity} />
          <dl className="grid grid-cols-[1fr_auto] gap-y-1 pt-1">
            <Figure label={text.left} value={left} strong />
            {access > 0 && <Figure label={text.access} value={access} />}
            {unpriced > 0 && <Figure label={text.unpriced} value={unpriced} />}
            <Figure label={text.soldCount} value={totals.sold} />
            <Figure label={text.reserved} value={totals.reserved} />
            <Figure label={text.held} value={totals.held} />
            <Figure label={text.blocked} value={totals.blocked} />
            <Figure label={text.capacity} value={totals.capacity} />
          </dl>
        </div>
        <div className="grid gap-2">
          {isCalledOff && <Button onClick={() => navigate(cancellingPath(eventId))}>{text.calledOff}</Button>}
          {status !== 'cancelled' && !isOver && (
            <>
              <Button
                kind={isOpen ? 'plain' : 'primary'}
                icon={isOpen ? <Lock size={16} aria-hidden /> : <LockOpen size={16} aria-hidden />}
                busy={setState.busy}
                onClick={() => void setState.run(isOpen ? 'closed' : 'on-sale')}
              >
                {isOpen ? text.close : status === 'draft' ? text.openDraft : text.open}
              </Button>
              {isOpen && <p className="text-ink-faint text-meta">{text.closeHint}</p>}
            </>
          )}
          <Button
            icon={<Copy size={16} aria-hidden />}
            onClick={() => navigate(`/manage/events/copy/${eventId}`)}
          >
            {text.copy}
          </Button>
          <Button
            icon={<CalendarPlus size={16} aria-hidden />}
            onClick={() => navigate(`/manage/events/dates/${eventId}`)}
          >
            {productionText.addDates}
          </Button>
          {!hasBuyers(totals) && !isCalledOff && (
            <Button
              kind="danger"
              icon={<Trash2 size={16} aria-hidden />}
              busy={remove.busy}
              onClick={() => confirmIfNeeded(text.removeDoubt, remove.run)}
            >
              {text.remove}
            </Button>
          )}
          <ConfirmPrompt only={text.removeDoubt} answers={text.removeAnswers} />
          <FailureCallout state={remove.state} />
          {status !== 'draft' && (
            <Button icon={<Mail size={16} aria-hidden />} onClick={() => navigate(circularPath(eventId))}>
              {laterText.circularText.title}
            </Button>
          )}
          {status !== 'cancelled' && status !== 'draft' && (
            <Button
              kind="danger"
              icon={<Ban size={16} aria-hidden />}
              onClick={() => navigate(cancellingPath(eventId))}
            >
              {text.cancel}
            </Button>
          )}
        </div>
        <FailureCallout state={setState.state} />
        {(isOpen || status === 'closed') && !isOver && <GuestLink event={event} nowMs={now} />}
      </div>
    </Card>
  )
}

function Figure({ label, value, strong = false }: { label: string; value: number; strong?: boolean }) {
  return (
    <>
      <dt className="text-ink-soft" title={meaningOf(label)}>
        {label}
      </dt>
      <dd className={strong ? 'text-right text-label' : 'text-right'}>{count(value)}</dd>
    </>
  )
}
