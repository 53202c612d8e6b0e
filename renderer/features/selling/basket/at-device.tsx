import { goodsRows } from '#shared/codes/goods'
import type { DevicePayment } from '../../../sale/payment/device-payment'
import { type BillLine, billOf } from '../../../sale/rules/bill'
import { goodsInShort, goodsInWords } from '../../../sale/rules/goods'
import { counterText, named } from '../../../ui/text'
import { EventHeading } from './event-heading'

/** The tickets and goods being paid for at a card device. They are already part of an order, so they are read-only. */
export function AtDevice({ payment }: { payment: DevicePayment }) {
  const { lines, goods = [], number, currency } = payment
  return (
    <section aria-label={number}>
      <h2 className="flex h-11 items-center gap-2 px-4 text-panel">
        {lines.length > 0 ? counterText.tickets(lines.length) : goodsInShort(goods)}
        <span className="select-text font-normal text-ink-faint text-meta">{number}</span>
      </h2>
      {billOf({ lines, currency }, []).groups.map(group => (
        <div key={group.eventId}>
          <EventHeading {...group} />
          <ul className="grid gap-1 px-4 py-2 text-ink-soft">
            {group.lines.map(line => (
              <li key={inWords(line)} className="truncate">
                {inWords(line)}
              </li>
            ))}
          </ul>
        </div>
      ))}
      {goodsRows(goods.map(line => ({ ...line, currency }))).map(row => (
        <p
          key={`${row.line.articleId} ${row.line.code} ${row.line.priceMinor}`}
          className="truncate px-4 pb-1 text-ink-soft"
        >
          {goodsInWords(row)}
        </p>
      ))}
    </section>
  )
}

function inWords(line: BillLine): string {
  return line.kind === 'seat'
    ? `${named(line.seat.placeLabel)} · ${named(line.seat.priceName)}`
    : `${line.count} × ${named(line.of.ticketName)} · ${named(line.of.priceName)}`
}
