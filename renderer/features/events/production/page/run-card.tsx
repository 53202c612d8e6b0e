import { type KeyboardEvent, useLayoutEffect, useRef } from 'react'
import { Link } from 'wouter'
import type { Production, ProductionDate } from '#shared/events/productions'
import { useTimeZone } from '../../../../stores/terminal'
import { Card } from '../../../../ui/card'
import { Tag } from '../../../../ui/chip'
import { fullMoment } from '../../../../ui/dates'
import { Table } from '../../../../ui/table'
import { formatMoney } from '../../../../ui/text'
import { eventsText, productionText } from '../../../../ui/text/later'
import { statusTones } from '../../sale-card'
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
      aside={halls.length === 1 && <p className="truncate text-ink-soft">{halls}</p>}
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
                <StateTag date={date} />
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

/** A run of 400 dates is one stop of the Tab key. */
function moveAmongDates(event: KeyboardEvent<HTMLElement>): void {
  const row = event.currentTarget.closest('tr')
  const other = { ArrowUp: row?.previousElementSibling, ArrowDown: row?.nextElementSibling }[event.key]
  if (!other) return
  event.preventDefault()
  other.querySelector('a')?.focus()
}

/** Says why a date is not being sold. */
function StateTag({ date: { status, isOpen, salesFrom, sold, capacity } }: { date: ProductionDate }) {
  if (!isOpen && status !== 'cancelled') return <Tag tone="neutral">{text.over}</Tag>
  if (status !== 'on-sale') return <Tag tone={statusTones[status]}>{eventsText.status[status]}</Tag>
  if (salesFrom && Date.parse(salesFrom) > Date.now()) return <Tag tone="neutral">{text.notYet}</Tag>
  return sold >= capacity && <Tag tone="neutral">{eventsText.soldOut}</Tag>
}
