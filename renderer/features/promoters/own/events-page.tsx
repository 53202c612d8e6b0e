import { Link } from 'wouter'
import type { OwnEvent } from '#shared/promoters/contract'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Card } from '../../../ui/card'
import { Tag } from '../../../ui/chip'
import { venueNow } from '../../../ui/dates'
import { FailureCallout } from '../../../ui/failure-callout'
import { Money } from '../../../ui/money'
import { Page } from '../../../ui/page'
import { type DataTableColumn, Table } from '../../../ui/table'
import { count, named } from '../../../ui/text'
import { booksText, promoterText as text } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import { RefreshButton, whenOf } from './parts'

const { headings } = booksText
const dayMs = 86_400_000

const counted = (title: string, of: (event: OwnEvent) => number): DataTableColumn<OwnEvent> => ({
  id: title,
  title,
  align: 'end',
  cell: event => count(of(event)),
})

/** Today's and upcoming events, soonest first, followed by past events, latest first. */
function comingFirst(events: readonly OwnEvent[]): OwnEvent[] {
  const isOver = ({ start }: OwnEvent) => Date.parse(start) < venueNow() - dayMs
  return [...events.filter(event => !isOver(event)), ...events.filter(isOver).reverse()]
}

/** A promoter's events with their sales. */
export function EventsPage() {
  const reading = useRead(() => terminal.ownEvents.list())
  const timeZone = useTimeZone()
  return (
    <Page title={text.title} intro={text.meaning} actions={<RefreshButton {...reading} />}>
      <FailureCallout state={reading.state} />
      <Card className="min-h-0 overflow-hidden">
        <Table<OwnEvent>
          caption={text.title}
          rows={comingFirst(reading.answer ?? [])}
          rowKey={({ eventId }) => eventId}
          empty={reading.answer && text.noEvents}
          columns={[
            {
              id: 'event',
              title: headings.event,
              className: 'wrap-anywhere',
              cell: ({ eventId, name, status }) => (
                <>
                  <Link
                    href={`/organiser/${eventId}`}
                    dir="auto"
                    className="mr-2 text-accent hover:underline"
                  >
                    {named(name)}
                  </Link>
                  {status === 'cancelled' && <Tag tone="danger">{headings.cancelled}</Tag>}
                </>
              ),
            },
            { id: 'when', title: headings.performance, cell: event => whenOf(event, timeZone) },
            counted(headings.sold, event => event.total.tickets),
            counted(text.today, event => event.onDay.tickets),
            counted(text.yesterday, event => event.dayBefore.tickets),
            counted(headings.comps, event => event.total.comps),
            counted(headings.available, event => event.left),
            {
              id: 'kept',
              title: headings.kept,
              align: 'end',
              cell: ({ total, currency }) => <Money minor={total.keptMinor} currency={currency} />,
            },
          ]}
        />
      </Card>
    </Page>
  )
}
