import { CornerUpLeft } from 'lucide-react'
import type { TicketLine } from '#shared/orders/order'
import { admittedAmong } from '#shared/orders/order-rules'
import { useExchange } from '../../../sale/page-till'
import type { Bill } from '../../../sale/rules/bill'
import { withAccess } from '../../../sale/rules/row-seats'
import { useSeatPlan } from '../../../stores/inventory'
import { useTimeZone } from '../../../stores/terminal'
import { AdmittedWarning } from '../../../ui/admitted-warning'
import { dayAndTime } from '../../../ui/dates'
import { exchangeText, formatMoney, named } from '../../../ui/text'
import { useNow } from '../../../ui/use-now'

const minuteMs = 60_000

/** The old tickets, shown as a credit. */
export function ReturningLines({ bill }: { bill: Bill }) {
  const { given = [] } = bill.exchange ?? {}
  const [first] = given
  const timeZone = useTimeZone()
  const now = useNow(minuteMs)
  const used = useExchange(({ exchange }) => exchange?.used)
  if (!first) return null
  const isOneEvent = given.every(({ eventId }) => eventId === first.eventId)
  return (
    <section aria-label={exchangeText.comesBack}>
      <h3 className="flex justify-between gap-2 border-line border-t bg-sunken px-4 py-1.5 font-[550] text-ink-soft text-meta">
        <span className="truncate">
          {exchangeText.comesBack}
          {isOneEvent && ` · ${named(first.eventName)}`}
        </span>
        {isOneEvent && <span className="shrink-0">{dayAndTime(first.eventStart, now, timeZone)}</span>}
      </h3>
      <AdmittedWarning count={admittedAmong(given, used)} className="px-4 py-2" />
      <ul>
        {given.map(line => (
          <Returning
            key={`${line.eventId} ${line.areaId} ${line.slot}`}
            line={line}
            currency={bill.currency ?? ''}
          />
        ))}
      </ul>
    </section>
  )
}

function Returning({ line, currency }: { line: TicketLine; currency: string }) {
  const { placeLabel, areaName, ticketName, priceName, priceMinor } = line
  const title = placeLabel === areaName ? ticketName : placeLabel
  return (
    <li className="grid min-h-8 grid-cols-[auto_minmax(0,1fr)_auto_--spacing(9)] items-center gap-x-1.5 border-line border-t pl-4">
      <span className="grid h-6 min-w-6.5 place-items-center rounded-key border border-line-strong text-ink-soft">
        <CornerUpLeft size={14} aria-hidden />
      </span>
      <span className="truncate text-ink-soft">
        {named(title)}
        <span className="text-ink-faint text-meta">
          {title === ticketName ? ` · ${named(priceName)}` : ` · ${named(areaName)} · ${named(priceName)}`}
        </span>
        <span className="block font-semibold text-meta empty:hidden">{withAccess('', [line])}</span>
      </span>
      <span className="min-w-14.5 text-right text-ink-soft text-label tabular-nums">
        −{formatMoney(priceMinor, currency)}
      </span>
    </li>
  )
}

/** The placeholder shown until new tickets are chosen. */
export function NoneTakenYet({ bill }: { bill: Bill }) {
  const hasSeats = useSeatPlan().count > 0
  const { given = [] } = bill.exchange ?? {}
  return (
    <div className="grid justify-items-center gap-0.5 px-6 py-7 text-center">
      <p className="text-label">{exchangeText.noneYet}</p>
      <p className="text-ink-faint text-meta">
        {hasSeats ? exchangeText.noneYetHint(Math.max(1, given.length)) : exchangeText.noneStandingHint}
      </p>
    </div>
  )
}
