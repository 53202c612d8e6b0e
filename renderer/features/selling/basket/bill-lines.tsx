import { ChevronRight } from 'lucide-react'
import { memo, type ReactNode } from 'react'
import { goodsRows } from '#shared/codes/goods'
import { type TicketLine, ticketsMinor } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import { places, useTill } from '../../../sale/page-till'
import { type Bill, type BillLine, seatNumber, ticketsIn } from '../../../sale/rules/bill'
import { goodsName } from '../../../sale/rules/goods'
import { listedPrice } from '../../../sale/rules/picks'
import { useInventory } from '../../../stores/inventory'
import { loadedBeside } from '../../../ui/loaded-later'
import { Money } from '../../../ui/money'
import { basketText, counterText, formatMoney, named } from '../../../ui/text'
import { useDesk, usePendingSeats } from '../desk'
import { takeGoodsAway } from '../goods/acts'
import { PricePicker } from '../prices/price-picker'
import { rowOfLine, rowsInWords, whereInWords } from '../seating/seating-words'
import { EventHeading } from './event-heading'
import type { FoldedLine } from './folded-lines'
import { Line, PendingLine } from './line'
import { withPending } from './pending-lines'

const SeasonLines = loadedBeside('SeasonLines', () => import('./season-lines'))

/** The basket's lines: season tickets, single tickets grouped by event, then goods. */
export function BillLines({ bill }: { bill: Bill }) {
  const dates = bill.groups.flatMap(({ lines }) => lines.flatMap(seasonDatesIn))
  const singles = bill.groups
    .map(group => ({ ...group, lines: group.lines.filter(line => seasonDatesIn(line).length === 0) }))
    .filter(({ lines }) => lines.length > 0)
  return (
    <>
      {dates.length > 0 && <SeasonLines lines={dates} currency={bill.currency ?? ''} />}
      <TicketLines bill={{ ...bill, groups: singles }} />
      {bill.goods.length > 0 && <GoodsLines bill={bill} />}
    </>
  )
}

const seasonDatesIn = (line: BillLine) =>
  (line.kind === 'seat' ? [line.seat] : line.held).filter(ticket => ticket.season)

function GoodsLines({ bill: { goods, totalMinor, currency = '' } }: { bill: Bill }) {
  return (
    <ul className="divide-y divide-line border-line border-t">
      {[false, true]
        .flatMap(isChange => goodsRows(goods.filter(item => isChange === 'changeOfMinor' in item)))
        .map(({ line, count, sumMinor }) => {
          const { changeOfMinor: cashMinor } = line
          const isStale = cashMinor !== undefined && cashMinor !== totalMinor
          const change =
            cashMinor &&
            basketText.goods[isStale ? 'changeStale' : 'changeKept'](formatMoney(cashMinor, currency))
          return (
            <Line
              key={`${line.articleId} ${line.code} ${line.priceMinor} ${cashMinor}`}
              tile={`${count}×`}
              tileLook="bg-accent-soft text-accent"
              title={goodsName(line)}
              detail={
                line.code ??
                (change || undefined) ??
                (line.kind === 'donation' && count === 1
                  ? ''
                  : basketText.goods.each(formatMoney(line.priceMinor, currency)))
              }
              isWarning={isStale}
              name={goodsName(line)}
              totalMinor={sumMinor}
              currency={currency}
              isGoing={false}
              onRemove={() => takeGoodsAway(line)}
            />
          )
        })}
    </ul>
  )
}

function TicketLines({ bill }: { bill: Bill }) {
  return withPending(bill.groups, usePendingSeats()).map(({ eventId, eventName, eventStart, lines }) => (
    <div key={eventId}>
      <EventHeading {...{ eventId, eventName, eventStart }} />
      <ul className="divide-y divide-line">
        {lines.map((line, at) => {
          const currency = bill.currency ?? ''
          // biome-ignore lint/suspicious/noArrayIndexKey: a pending line has nothing but its position.
          if (line.kind === 'pending') return <PendingLine key={at} {...line} />
          if (line.kind === 'places')
            return (
              <PlacesLine
                key={`${line.of.ticketType} ${line.of.priceType} ${line.held.length > 0}`}
                line={line}
                currency={currency}
              />
            )
          const seats = (line.kind === 'seat' ? [line] : line.seats).map(({ seat }) => (
            <SeatLine key={`${seat.areaId} ${seat.slot}`} seat={seat} currency={currency} />
          ))
          if (line.kind === 'seat') return seats
          return (
            <FoldedSeats key={`${line.of.ticketType} ${line.of.priceType}`} line={line} currency={currency}>
              {seats}
            </FoldedSeats>
          )
        })}
      </ul>
    </div>
  ))
}

/** Memoized: a basket may have hundreds of seats, and every click adds one. */
const SeatLine = memo(function SeatLine({ seat, currency }: { seat: TicketLine; currency: string }) {
  const isGoing = useTill(state =>
    state.asked.some(request => request.doing === 'drop' && isSamePlace(request, seat)),
  )
  const isChosen = useDesk(({ line }) => line !== undefined && isSamePlace(line, seat))
  return (
    <Line
      tile={seatNumber(seat)}
      tileLook="bg-seat-ours text-on-seat-ours"
      title={named(seat.placeLabel)}
      detail={whyRepriced(seat, currency) ?? whereInWords(seat)}
      price={<PricePicker seat={seat} disabled={isGoing} />}
      name={`${named(seat.placeLabel)}, ${named(seat.priceName)}`}
      totalMinor={seat.priceMinor}
      currency={currency}
      isGoing={isGoing}
      isChosen={isChosen}
      onRemove={() => void places.drop([seat])}
    />
  )
})

function PlacesLine({ line, currency }: { line: BillLine & { kind: 'places' }; currency: string }) {
  const { of, count, held } = line
  const nowMinor = useListedMinor(of)
  const isChosen = useDesk(({ line: chosen }) => held.some(place => chosen && isSamePlace(place, chosen)))
  // Held tickets keep their price. Picked tickets keep the quoted price until the customer accepts a new one.
  const isOld = held.length === 0 && nowMinor !== undefined && nowMinor !== of.priceMinor
  const money = (minor: number) => formatMoney(minor, currency)
  const priced = of.party
    ? counterText.pricedParty(named(of.priceName), money(of.priceMinor), of.party)
    : counterText.pricedEach(named(of.priceName), money(of.priceMinor))
  return (
    <Line
      tile={`${count}×`}
      tileLook="bg-accent-soft text-accent"
      title={[named(of.ticketName), of.door && counterText.door(of.door)].filter(Boolean).join(' · ')}
      detail={
        isOld
          ? counterText.priceIsNow(money(nowMinor), money(of.priceMinor), named(of.priceName))
          : (whyRepriced(held[0], currency) ?? priced)
      }
      isWarning={isOld}
      name={`${named(of.ticketName)}, ${named(of.priceName)}`}
      totalMinor={ticketsMinor(ticketsIn(line))}
      currency={currency}
      isGoing={false}
      isChosen={isChosen}
      onRemove={() => void places.takeAway(of, count)}
    />
  )
}

/** A ticket's current list price, if its event is on the screen. */
function useListedMinor(kind: Parameters<typeof listedPrice>[0]): number | undefined {
  return useInventory(state =>
    state.status === 'shown' ? listedPrice(kind, state.inventory.ticketTypes)?.priceMinor : undefined,
  )
}

/** The reason why a ticket was repriced, if it was. */
function whyRepriced(line: TicketLine | undefined, currency: string): string | undefined {
  if (!line?.repriced) return undefined
  const { listedMinor, reason } = line.repriced
  const { why, whyReduced } = basketText.price
  return line.priceMinor === 0 ? why(reason) : whyReduced(formatMoney(listedMinor, currency), reason)
}

/** `40 × Child, rows D–H`. Lists the individual seats when expanded, or when one is selected with the keyboard. */
function FoldedSeats({
  line: { seats, of, pendingCount },
  currency,
  children,
}: {
  line: FoldedLine & { pendingCount?: number }
  currency: string
  children: ReactNode
}) {
  const hasChosen = useDesk(
    ({ line }) => line !== undefined && seats.some(({ seat }) => isSamePlace(seat, line)),
  )
  const rows = rowsInWords(seats.map(({ seat }) => rowOfLine(seat)))
  return (
    <li>
      <details open={hasChosen || undefined} className="group">
        <summary className="grid h-11 cursor-pointer list-none grid-cols-[auto_minmax(0,1fr)_auto_--spacing(9)] items-center gap-x-1.5 pl-4 hover:bg-hover">
          <span className="grid h-6 min-w-6.5 place-items-center rounded-key bg-seat-ours px-1 font-[650] text-meta text-on-seat-ours tabular-nums">
            {seats.length}×
          </span>
          <span className="min-w-0">
            <span className="block truncate text-label leading-4.25">
              {counterText.foldedSeats(named(of.priceName), rows)}
            </span>
            <span className="block truncate text-ink-faint text-meta leading-3.75">
              {pendingCount ? counterText.findingSeats(pendingCount) : whereInWords(of)}
            </span>
          </span>
          <span className="min-w-13.5 text-right text-label tabular-nums">
            <Money minor={of.priceMinor * seats.length} currency={currency} />
          </span>
          <ChevronRight
            size={16}
            aria-hidden
            className="justify-self-center text-ink-soft transition-transform group-open:rotate-90"
          />
        </summary>
        <ul className="divide-y divide-line border-line border-t bg-sunken">{children}</ul>
      </details>
    </li>
  )
}
