import type { EventSummary } from '#shared/events/contract'
import type { HouseSeatHold } from '#shared/house-seats/contract'
import { listedByName } from '#shared/house-seats/guest-lines'
import { endOf, goesAfterStart, ruledKindOf } from '#shared/house-seats/rules'
import { slotCount } from '#shared/selling/block'
import { useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { daysBetween, shortDay, timeOfDay } from '../../ui/dates'
import { EveningFigure } from '../../ui/evening-figure'
import { laterText } from '../../ui/text/later'
import { useRead } from '../../ui/use-latest'
import { useNow } from '../../ui/use-now'
import { useFigures } from '../waiting/figures'

const text = laterText.houseSeatsText.summary
const placesIn = (holds: readonly HouseSeatHold[]) => slotCount(holds.flatMap(({ ranges }) => ranges))

/** `14 held, 6 go at 19:00, 2 have no owner` */
export function HouseSeatsSummary({
  event: { eventId, start, status, blocked, left },
}: {
  event: EventSummary
}) {
  const [nowMs, timeZone] = [useNow(10_000), useTimeZone()]
  const { answer, state } = useRead(
    () => terminal.holds.list({ eventId }),
    `${eventId} ${blocked} ${left} ${nowMs}`,
  )
  const wanted = useFigures(({ lists }) => lists?.find(list => list.eventId === eventId)?.places ?? 0)
  if (!answer || state.status === 'failed' || status === 'cancelled') return <EveningFigure />
  const { holds, rules, awaited = [] } = answer
  const due = slotCount(holds.flatMap(hold => hold.due))
  const late = placesIn(holds.filter(({ why }) => goesAfterStart(why, start)))
  const coming = holds
    .map(hold => ({ ...hold, atMs: 0, ...endOf(rules, hold.why, start) }))
    .filter(({ atMs, why }) => atMs > nowMs && !goesAfterStart(why, start))
  const nextMs = Math.min(...coming.map(({ atMs }) => atMs))
  const next = coming.filter(({ atMs }) => atMs === nextMs)
  const when = () =>
    `${timeOfDay(nextMs, timeZone)}${daysBetween(nowMs, nextMs, timeZone) === 0 ? '' : ` (${shortDay(nextMs, timeZone)})`}`
  // Technical holds, such as camera positions, and wheelchair spaces need no owner.
  const unowned = placesIn(
    holds.filter(({ why }) => !why.holder && !['technical', 'access'].includes(ruledKindOf(why) ?? '')),
  )
  const said = [
    text.held,
    ...awaited.map(text.awaited),
    due > 0 && text.due(due),
    next.length > 0 && (next.every(hold => hold.goesByItself) ? text.go : text.dueAt)(placesIn(next), when()),
    late > 0 && text.late(late),
    wanted > 0 && holds.some(({ why }) => ruledKindOf(why) !== 'technical') && text.wanted(wanted),
    unowned > 0 && text.noOwner(unowned),
  ]
  return (
    <EveningFigure value={placesIn(holds)} isDue={due + late + awaited.length > 0}>
      {said.filter(Boolean).join(', ')}
    </EveningFigure>
  )
}

/** Guest lists only take and return held places, so ordinary sales do not require a reload. */
export function GuestsSummary({ event: { eventId, blocked, status } }: { event: EventSummary }) {
  const nowMs = useNow(60_000)
  const { answer, state } = useRead(
    () => terminal.holds.guests({ eventId }),
    `${eventId} ${blocked} ${status} ${nowMs}`,
  )
  if (!answer || state.status === 'failed') return <EveningFigure />
  return (
    <EveningFigure value={answer.guests.flatMap(guest => guest.places).length}>
      {laterText.guestListsText.summary(listedByName(answer.guests).size)}
    </EveningFigure>
  )
}
