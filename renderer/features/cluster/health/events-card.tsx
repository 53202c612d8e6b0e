import { Bell, CircleAlert, CircleCheck, TriangleAlert } from 'lucide-react'
import { useState } from 'react'
import type { ClusterEvent } from '#shared/cluster/contract'
import { useTimeZone } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { Chip } from '../../../ui/chip'
import { clockTime, dayKey, dayName } from '../../../ui/dates'
import { healthText as text } from '../../../ui/text/later'
import { useNow } from '../../../ui/use-now'

const looks = {
  ok: { Icon: CircleCheck, ink: 'text-ok' },
  warn: { Icon: CircleAlert, ink: 'text-warn' },
  danger: { Icon: TriangleAlert, ink: 'text-danger' },
}

const toneOf: Record<ClusterEvent['is'], keyof typeof looks> = {
  'quorum-lost': 'danger',
  'quorum-back': 'ok',
  leader: 'ok',
  'node-silent': 'warn',
  'node-back': 'ok',
  joined: 'ok',
  left: 'warn',
  found: 'warn',
  mended: 'ok',
  'till-started': 'ok',
  'till-closed': 'ok',
  'till-cut-off': 'warn',
  restored: 'warn',
  'recovery-began': 'danger',
  'recovery-ended': 'ok',
  'store-full': 'danger',
  'store-has-room': 'ok',
  'making-room': 'ok',
  'node-pauses': 'ok',
  'room-made': 'ok',
  'new-limit': 'ok',
  'errors-found': 'danger',
  'room-not-made': 'warn',
  'computer-joined': 'ok',
  'now-main': 'ok',
  'now-voter': 'ok',
  'now-copy': 'ok',
  'now-till': 'ok',
  'node-failed': 'warn',
  drill: 'ok',
  'shut-out': 'warn',
  'took-over': 'warn',
}

/** Cluster and till events, newest first, grouped by day. */
export function EventsCard({ events }: { events: readonly ClusterEvent[] }) {
  const [onlyWarnings, setOnlyWarnings] = useState(false)
  const timeZone = useTimeZone()
  const now = useNow(60_000)
  const shown = onlyWarnings ? events.filter(({ is }) => toneOf[is] !== 'ok') : events
  const filter = (
    <span className="flex gap-1.5">
      <Chip pressed={!onlyWarnings} onClick={() => setOnlyWarnings(false)}>
        {text.events.all}
      </Chip>
      <Chip pressed={onlyWarnings} onClick={() => setOnlyWarnings(true)}>
        {text.events.warnings}
      </Chip>
    </span>
  )
  return (
    <Card title={text.events.title} aside={filter} className="min-h-0">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard */}
      <section aria-label={text.events.list} tabIndex={0} className="min-h-0 grow overflow-auto">
        {shown.length === 0 && <p className="px-4 py-3 text-ink-soft">{text.events.empty}</p>}
        {byDay(shown, timeZone).map(({ day, events }) => (
          <div key={day}>
            <h3 className="sticky top-0 border-line border-b bg-surface px-4 py-1.5 text-ink-soft text-meta">
              {dayName(events[0].at, now, timeZone)}
            </h3>
            <ol>
              {events.map(event => (
                <EventRow key={event.id} event={event} timeZone={timeZone} />
              ))}
            </ol>
          </div>
        ))}
      </section>
      <NotifyMe />
    </Card>
  )
}

type OfOneDay = [ClusterEvent, ...ClusterEvent[]]

function byDay(events: readonly ClusterEvent[], timeZone: string) {
  const days: { day: string; events: OfOneDay }[] = []
  for (const event of events) {
    const day = dayKey(event.at, timeZone)
    const last = days.at(-1)
    if (last?.day === day) last.events.push(event)
    else days.push({ day, events: [event] })
  }
  return days
}

function EventRow({ event, timeZone }: { event: ClusterEvent; timeZone: string }) {
  const { Icon, ink } = looks[toneOf[event.is]]
  return (
    <li className="flex gap-2.5 border-line border-b px-4 py-2">
      <time dateTime={event.at} className="figures shrink-0 text-ink-faint text-meta leading-4.5">
        {clockTime(event.at, timeZone)}
      </time>
      <Icon size={14} aria-hidden className={`mt-0.5 shrink-0 ${ink}`} />
      <p className="min-w-0">{text.happened[event.is](event)}</p>
    </li>
  )
}

/** Asks the browser for permission to show notifications while the window is hidden. The desktop application always has it. */
function NotifyMe() {
  const [permission, setPermission] = useState(() =>
    'Notification' in window ? Notification.permission : undefined,
  )
  if (permission !== 'default') return
  return (
    <footer className="border-line border-t p-2">
      <Button kind="quiet" onClick={async () => setPermission(await Notification.requestPermission())}>
        <Bell size={14} aria-hidden /> {text.events.notifyMe}
      </Button>
    </footer>
  )
}
