import { ArrowLeft } from 'lucide-react'
import { useLocation } from 'wouter'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { IconButton } from '../../../ui/button'
import { FailureCallout } from '../../../ui/failure-callout'
import { Page } from '../../../ui/page'
import { named } from '../../../ui/text'
import { promoterText as text } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import { RefreshButton, whenOf } from './parts'
import { QuotaCard } from './quota-card'
import { PaceCard, SalesCard } from './sales-cards'
import { OrdersCard, StatementCard } from './statement-cards'

/** One of a promoter's events: sales, pace, statement and quota. */
export function EventPage({ eventId }: { eventId: string }) {
  const reading = useRead(() => terminal.ownEvents.read({ eventId }))
  const { answer: detail } = reading
  const [, navigate] = useLocation()
  const timeZone = useTimeZone()
  return (
    <Page
      title={detail ? named(detail.event.name) : text.title}
      intro={detail && whenOf(detail.event, timeZone)}
      before={
        <IconButton label={text.title} onClick={() => navigate('/organiser')}>
          <ArrowLeft size={16} aria-hidden />
        </IconButton>
      }
      actions={<RefreshButton {...reading} />}
    >
      <FailureCallout state={reading.state} />
      {detail && (
        <div className="grid min-h-0 grid-cols-[minmax(0,1fr)_--spacing(88)] items-start gap-3 overflow-y-auto">
          <div className="grid grid-cols-1 gap-3">
            <SalesCard {...detail} />
            <OrdersCard {...detail} />
            <StatementCard {...detail} />
          </div>
          <div className="grid grid-cols-1 gap-3">
            <QuotaCard {...detail} onChanged={reading.run} />
            <PaceCard {...detail} />
          </div>
        </div>
      )}
    </Page>
  )
}
