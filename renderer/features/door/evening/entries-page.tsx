import { DoorOpen } from 'lucide-react'
import { useEffect, useState } from 'react'
import { Link, useLocation } from 'wouter'
import type { DoorEntries, DoorException } from '#shared/door/contract'
import { noOrder } from '#shared/door/entry'
import type { EventSummary } from '#shared/events/contract'
import { followStates } from '../../../stores/follow-states'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Card } from '../../../ui/card'
import { shortDay } from '../../../ui/dates'
import { EveningFigure } from '../../../ui/evening-figure'
import { KeyedButton } from '../../../ui/keyed-button'
import { orderPath } from '../../../ui/paths'
import { type DataTableColumn, Table } from '../../../ui/table'
import { doorPath } from '../notice'
import { dotted, passedWords, seatWords, tallyWords, text } from '../words'
import { NoShows } from './no-shows'
import { RulesCard } from './rules-card'

const words = text.evening
const rowsShown = 300

function useEntries({ eventId, start }: EventSummary): DoorEntries | undefined {
  const [entries, setEntries] = useState<DoorEntries>()
  // biome-ignore lint/correctness/useExhaustiveDependencies: after a new start, the old night's exceptions must be read
  useEffect(
    () => followStates(signal => terminal.entries.of({ eventId }, { signal }), setEntries),
    [eventId, start],
  )
  return entries
}

export function EntriesSummary({ event }: { event: EventSummary }) {
  const entries = useEntries(event)
  const { tally, exceptions = [] } = entries ?? {}
  if (!tally) return <EveningFigure>{entries && words.notYet}</EveningFigure>
  const came = tally.came + (tally.returned ?? 0)
  return (
    <EveningFigure value={came} isDue={exceptions.length > 0}>
      {dotted(
        words.came(tally.sold - tally.came),
        entries && entries.heads !== came && text.heads(entries.heads),
        exceptions.length > 0 && words.toLookAt(exceptions.length),
      )}
    </EveningFigure>
  )
}

const reasons: Partial<Record<string, string>> = {
  ...text.results,
  'already-in': words.twice,
  refunded: words.givenUp,
  'refunded-since': words.refundedSince,
  'exchanged-since': words.exchangedSince,
  unreadable: words.unknown,
}

const columnsIn = (timeZone: string, namesDay: boolean): DataTableColumn<DoorException>[] => [
  {
    id: 'when',
    title: words.when,
    cell: row => dotted(namesDay && shortDay(row.at, timeZone), passedWords(row, timeZone)),
  },
  {
    id: 'what',
    title: words.what,
    cell: ({ why, before, isOverruled, by, approval }) => (
      <>
        <p className="text-label">{reasons[why] ?? words.unknown}</p>
        <p className="text-ink-soft text-meta">
          {dotted(
            before && words.before(passedWords(before, timeZone)),
            isOverruled && dotted(words.overruled, by),
            approval && words[approval.isAlone ? 'alone' : 'approved'](approval.approvedBy),
          )}
        </p>
      </>
    ),
  },
  {
    id: 'who',
    title: words.who,
    cell: ({ orderId, number, name, seat }) =>
      orderId === noOrder
        ? number
        : number && (
            <>
              <Link href={orderPath(orderId)} className="text-accent underline">
                {name ?? number}
              </Link>
              <p className="text-ink-soft text-meta">{seat && seatWords(seat)}</p>
            </>
          ),
  },
]

/** A performance's admissions across all doors, with a link to this till's door screen. */
export function EntriesPage({ event }: { event: EventSummary }) {
  const { eventId, postponedFrom } = event
  const [, navigate] = useLocation()
  const timeZone = useTimeZone()
  const entries = useEntries(event)
  const { tally, heads = 0, exceptions = [] } = entries ?? {}
  const [showsNoShows, setShowsNoShows] = useState(false)
  return (
    <>
      <div className="flex shrink-0 items-center justify-between gap-3">
        <p className={tally ? 'figures grow text-figure' : 'grow text-ink-soft'}>
          {tally ? (
            tallyWords(tally, heads)
          ) : entries ? (
            words.notYet
          ) : (
            <span className="animate-appear">{words.waiting}</span>
          )}
        </p>
        <KeyedButton size="touch" keys="Alt+N" onPress={() => setShowsNoShows(!showsNoShows)}>
          {showsNoShows && entries ? words.toLookAt(exceptions.length) : text.noShows.title}
        </KeyedButton>
        <KeyedButton
          keys="F8"
          kind="primary"
          size="touch"
          icon={<DoorOpen size={16} aria-hidden />}
          onPress={() => navigate(`${doorPath}?for=${eventId}`)}
        >
          {words.open}
        </KeyedButton>
      </div>
      {entries && (
        <div className="grid min-h-0 grow grid-cols-[minmax(0,1fr)_--spacing(76)] grid-rows-1 gap-3">
          <Card title={showsNoShows ? text.noShows.title : words.exceptions}>
            {showsNoShows ? (
              <NoShows eventId={eventId} />
            ) : (
              <>
                <Table
                  caption={text.name}
                  columns={columnsIn(timeZone, postponedFrom !== undefined)}
                  rows={exceptions.slice(0, rowsShown)}
                  rowKey={({ scanId }) => scanId}
                  empty={words.none}
                />
                {exceptions.length > rowsShown && (
                  <p className="px-4 py-2 text-ink-soft">{words.more(exceptions.length - rowsShown)}</p>
                )}
              </>
            )}
          </Card>
          <RulesCard eventId={eventId} entries={entries} />
        </div>
      )}
    </>
  )
}
