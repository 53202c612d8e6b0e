import { ChevronRight } from 'lucide-react'
import { useState } from 'react'
import { Link } from 'wouter'
import type { ManagedEvent } from '#shared/events/make-events'
import { leadingSale } from '#shared/events/sale-state'
import { useTimeZone } from '../../stores/terminal'
import { classes } from '../../ui/classes'
import { dayName, shortDay, timeOfDay } from '../../ui/dates'
import { Meter } from '../../ui/meter'
import { productionPath } from '../../ui/paths'
import { Table } from '../../ui/table'
import { eventsText, productionText } from '../../ui/text/later'
import { useNow } from '../../ui/use-now'
import { withKeys } from './production/date-grid'
import { type EventRow, grouped } from './production/grouped'
import { SaleTag } from './sale-tag'

const text = eventsText

interface EventTableProps {
  events: readonly ManagedEvent[]
  empty: string
  isOver: boolean
}

/** A list of events. A production is a single row that expands to show its performances. */
export function EventTable({ events, empty, isOver }: EventTableProps) {
  const [open, setOpen] = useState<string[]>([])
  const zone = useTimeZone()
  const now = useNow(60_000)
  return (
    <Table<EventRow>
      caption={text.title}
      rows={grouped(events, open)}
      rowKey={({ eventId, production }) => (production ? `${eventId} and later` : eventId)}
      empty={empty}
      columns={[
        {
          id: 'start',
          title: text.columns.start,
          className: 'figures whitespace-nowrap',
          cell: ({ eventId, start, production }) => (
            <Link
              href={`/manage/events/${eventId}`}
              tabIndex={production ? 0 : -1}
              className="flex gap-2 rounded-key hover:underline"
            >
              <span className="min-w-24 whitespace-nowrap">
                {isOver ? shortDay(start, zone) : dayName(start, now, zone)}
              </span>
              <span className="text-ink-soft">{timeOfDay(start, zone)}</span>
            </Link>
          ),
        },
        {
          id: 'name',
          title: text.columns.name,
          className: 'w-2/5 max-w-0',
          cell: row => <NameCell row={row} onOpen={(id, isOpen) => setOpen(withKeys(open, [id], isOpen))} />,
        },
        {
          id: 'type',
          title: text.columns.type,
          className: 'text-ink-soft whitespace-nowrap',
          cell: ({ type }) => <span className="block max-w-32 truncate">{type}</span>,
        },
        {
          id: 'location',
          title: text.columns.location,
          className: 'text-ink-soft whitespace-nowrap',
          cell: ({ location }) => <span className="block max-w-40 truncate">{location}</span>,
        },
        {
          id: 'sold',
          title: text.columns.sold,
          align: 'end',
          cell: ({ sold, capacity }) => (
            <span className="flex items-center justify-end gap-2.5 whitespace-nowrap">
              <Meter share={capacity === 0 ? 0 : sold / capacity} className="w-16 max-lg:hidden" />
              <span className="min-w-24">{text.sold(sold, capacity)}</span>
            </span>
          ),
        },
        {
          id: 'state',
          title: text.columns.state,
          cell: row => (
            <SaleTag
              sale={leadingSale(row.production?.performances ?? [], now) ?? row}
              now={now}
              places={row}
            />
          ),
        },
      ]}
    />
  )
}

function NameCell({ row, onOpen }: { row: EventRow; onOpen(productionId: string, isOpen: boolean): void }) {
  const zone = useTimeZone()
  const { eventId, name, start, production, isPerformance } = row
  return (
    <span
      className={classes(
        'flex flex-wrap items-center gap-x-2',
        isPerformance && '-my-1 ml-1 border-line-strong border-l-2 py-1.5 pl-3',
      )}
    >
      <Link
        href={production ? productionPath(production.productionId) : `/manage/events/${eventId}`}
        dir="auto"
        title={name}
        className={classes(
          'truncate rounded-key hover:text-accent hover:underline',
          !isPerformance && 'text-label',
        )}
      >
        {name}
      </Link>
      {production && (
        <button
          type="button"
          aria-expanded={production.isOpen}
          title={productionText.until(
            production.performances.length,
            shortDay(production.performances.at(-1)?.start ?? start, zone),
          )}
          onClick={() => onOpen(production.productionId, !production.isOpen)}
          className="flex h-6 items-center gap-0.5 whitespace-nowrap rounded-key bg-accent-soft pr-1.5 pl-0.5 font-[550] text-accent text-meta"
        >
          <ChevronRight size={14} aria-hidden className={production.isOpen ? 'rotate-90' : undefined} />
          {productionText.performances(production.performances.length)}
        </button>
      )}
    </span>
  )
}
