import { type KeyboardEvent, useLayoutEffect, useRef } from 'react'
import { Link } from 'wouter'
import type { Production, ProductionDate } from '#shared/events/productions'
import { saleStateOf } from '#shared/events/sale-state'
import { useTimeZone } from '../../../../stores/terminal'
import { Card } from '../../../../ui/card'
import { Tag } from '../../../../ui/chip'
import { fullMoment } from '../../../../ui/dates'
import { Table } from '../../../../ui/table'
import { formatMoney } from '../../../../ui/text'
import { eventsText, productionText } from '../../../../ui/text/later'
import { useNow } from '../../../../ui/use-now'
import { SaleTag } from '../../sale-tag'
import { RunActions } from './run-actions'
import type { Takings } from './use-takings'

const text = productionText.page
const { columns } = eventsText

interface RunCardProps {
  production: Production
  takings: Takings
  onChanged(): unknown
}

/** Every date of a production. A long run opens at its next date. */
export function RunCard({ production: { dates }, takings, onChanged }: RunCardProps) {
  const timeZone = useTimeZone()
  const now = useNow(60_000)
  const next = dates.find(date => date.isOpen) ?? dates[0]
  const nextLink = useRef<HTMLAnchorElement>(null)
  useLayoutEffect(() => {
    const row = nextLink.current?.closest('tr')
    row?.closest('section')?.scrollTo(0, row.offsetTop - 3 * row.offsetHeight)
  }, [])
  const halls = [...new Set(dates.map(date => date.location))]
  return (
    <Card
      title={productionText.dates.title}
      className="max-h-125 overflow-hidden"
      aside={
        <p className="truncate text-ink-soft">
          {[productionText.performances(dates.length), ...(halls.length === 1 ? halls : [])].join(' · ')}
        </p>
      }
    >
      <Table<ProductionDate>
        caption={productionText.performances(dates.length)}
        rows={dates}
        rowKey={date => date.eventId}
        columns={[
          {
            id: 'start',
            title: columns.start,
            cell: date => (
              <span className="flex flex-wrap items-center gap-x-2">
                <Link
                  ref={date === next ? nextLink : null}
                  tabIndex={date === next ? 0 : -1}
                  onKeyDown={moveAmongDates}
                  href={`/manage/events/${date.eventId}`}
                  className="figures whitespace-nowrap rounded-key text-accent hover:underline"
                >
                  {fullMoment(date.start, timeZone)}
                </Link>
                <StateTag {...{ date, now }} />
                {halls.length > 1 && <span className="text-ink-soft text-meta">{date.location}</span>}
              </span>
            ),
          },
          {
            id: 'sold',
            title: columns.sold,
            align: 'end',
            className: 'whitespace-nowrap',
            cell: ({ sold, capacity }) => eventsText.sold(sold, capacity),
          },
          {
            id: 'net',
            title: text.net,
            align: 'end',
            cell: ({ eventId, currency }) =>
              takings ? formatMoney(takings.get(eventId) ?? 0, currency) : '–',
          },
        ]}
      />
      <RunActions {...{ dates, onChanged }} />
    </Card>
  )
}

/** The whole run is a single tab stop, even with 400 dates. */
function moveAmongDates(event: KeyboardEvent<HTMLElement>): void {
  const row = event.currentTarget.closest('tr')
  const other = { ArrowUp: row?.previousElementSibling, ArrowDown: row?.nextElementSibling }[event.key]
  if (!other) return
  event.preventDefault()
  other.querySelector('a')?.focus()
}

/** Shows why a date is not on sale. */
function StateTag({ date, now }: { date: ProductionDate; now: number }) {
  if (!date.isOpen && date.status !== 'cancelled') return <Tag tone="neutral">{text.over}</Tag>
  return (
    (date.left === 0 || saleStateOf(date, now) !== 'on-sale') && (
      <SaleTag sale={date} now={now} places={date} />
    )
  )
}
