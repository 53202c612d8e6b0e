import { Link } from 'wouter'
import type { HallList } from '#shared/halls/contract'
import type { MoveCandidate } from '#shared/moves/contract'
import { useTimeZone } from '../../stores/terminal'
import { shortDay, timeOfDay } from '../../ui/dates'
import { type DataTableColumn, Table } from '../../ui/table'
import { named } from '../../ui/text'
import { failureSentence } from '../../ui/text/failures'
import { moveText } from '../../ui/text/later'
import { type MoveTargetOption, performancePath, planName } from './targets'
import { needsNoChoice } from './use-run'
import { obstacleSentence } from './words'

const text = moveText.run
const titles = text.columns

interface RunTableProps {
  halls: HallList
  target: MoveTargetOption
  candidates: readonly MoveCandidate[]
  ticked: readonly MoveCandidate[]
  /** The error for each performance that could not be moved, keyed by id. */
  failures: ReadonlyMap<string, unknown>
  onToggle(eventIds: readonly string[]): void
}

/** Lists each performance and the move's effect on its customers. A performance can be ticked if no customer loses a seat. */
export function RunTable({ halls, target, candidates, ticked, failures, onToggle }: RunTableProps) {
  const timeZone = useTimeZone()
  const when = ({ start }: MoveCandidate) => `${shortDay(start, timeZone)}, ${timeOfDay(start, timeZone)}`
  const tickable = candidates.filter(needsNoChoice)
  const unticked = tickable.filter(one => !ticked.includes(one))
  const columns: DataTableColumn<MoveCandidate>[] = [
    {
      id: 'when',
      title: titles.when,
      className: 'whitespace-nowrap',
      cell: one => (
        <label className="flex items-center gap-3">
          <input
            type="checkbox"
            checked={ticked.includes(one)}
            disabled={!needsNoChoice(one)}
            onChange={() => onToggle([one.eventId])}
            className="size-4 accent-accent-fill disabled:invisible"
          />
          {when(one)}
        </label>
      ),
    },
    {
      id: 'name',
      title: titles.name,
      className: 'wrap-anywhere min-w-32 text-label',
      cell: one => <bdi>{named(one.name)}</bdi>,
    },
    { id: 'plan', title: titles.plan, className: 'text-ink-soft', cell: one => planName(halls, one.plan) },
    {
      id: 'guests',
      title: titles.guests,
      cell: one => <Outlook candidate={one} failure={failures.get(one.eventId)} />,
    },
    {
      id: 'open',
      title: '',
      align: 'end',
      className: 'whitespace-nowrap',
      cell: one => (
        <Link href={performancePath(one.eventId, target.plan)} className="text-accent underline">
          {one.effects.tickets.displaced > 0 ? text.seatThem : text.look}
          <span className="sr-only"> {when(one)}</span>
        </Link>
      ),
    },
  ]
  return (
    <>
      {tickable.length > 1 && (
        <label className="flex h-9 shrink-0 items-center gap-3 border-line border-b px-4">
          <input
            type="checkbox"
            checked={unticked.length === 0}
            onChange={() => onToggle((unticked.length > 0 ? unticked : tickable).map(one => one.eventId))}
            className="size-4 accent-accent-fill"
          />
          {text.tickAll(tickable.length)}
        </label>
      )}
      <Table
        caption={text.title}
        columns={columns}
        rows={candidates}
        rowKey={one => one.eventId}
        empty={text.none}
      />
    </>
  )
}

function Outlook({ candidate, failure }: { candidate: MoveCandidate; failure: unknown }) {
  const { tickets, obstacles } = candidate.effects
  const [obstacle] = obstacles
  if (failure) return <span className="text-danger">{failureSentence(failure).what}</span>
  if (obstacle) return <span className="text-warn">{obstacleSentence(obstacle).what}</span>
  if (tickets.displaced > 0)
    return <span className="text-warn">{moveText.effects.displaced(tickets.displaced)}</span>
  return tickets.relabelled > 0
    ? moveText.effects.relabelled(tickets.relabelled)
    : moveText.effects.nobodyDisplaced
}
