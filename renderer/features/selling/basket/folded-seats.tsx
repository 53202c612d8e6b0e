import { ChevronRight } from 'lucide-react'
import type { ReactNode } from 'react'
import { isSamePlace } from '#shared/orders/order-rules'
import { Money } from '../../../ui/money'
import { counterText, named } from '../../../ui/text'
import { useDesk } from '../desk'
import { rowOfLine, rowsInWords, whereInWords } from '../seating/seating-words'
import type { FoldedLine } from './folded-lines'

/** `40 × Child, rows D–H`. Lists the individual seats when expanded, or when one is selected with the keyboard. */
export function FoldedSeats({
  line: { seats, of },
  currency,
  children,
}: {
  line: FoldedLine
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
            <span className="block truncate text-ink-faint text-meta leading-3.75">{whereInWords(of)}</span>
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
