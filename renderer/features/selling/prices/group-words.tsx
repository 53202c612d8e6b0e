import { useId, useState } from 'react'
import { createPortal } from 'react-dom'
import { isSamePlace } from '#shared/orders/order-rules'
import type { SeatingExplanation } from '#shared/selling/why-best'
import { type Bill, labelOf } from '../../../sale/rules/bill'
import { classes } from '../../../ui/classes'
import { floatingLook } from '../../../ui/floating-look'
import { counterText } from '../../../ui/text'
import { useDesk } from '../desk'
import { groupInWords, pieceInWords, reasonsInWords } from '../seating/seating-words'

/** Summarizes the basket. If the price keys chose the seats, hovering over or focusing the summary shows why. */
export function GroupWords({ bill }: { bill: Bill }) {
  const group = useDesk(state => state.group)
  const lines = bill.groups.flatMap(({ lines }) => lines)
  const isAll =
    group !== undefined &&
    bill.goods.length === 0 &&
    lines.length === group.places.length &&
    lines.every(line => line.kind === 'seat' && group.places.some(place => isSamePlace(place, line.seat)))
  if (!isAll) return <strong className="truncate font-semibold text-ink">{labelOf(bill)}.</strong>
  return <Reasoned seating={group.seating} />
}

/** The gap between the summary and the popup above it, in pixels. */
const gap = 8

function Reasoned({ seating }: { seating: SeatingExplanation }) {
  const id = useId()
  /** The summary's rectangle while it is hovered or focused. */
  const [over, setOver] = useState<DOMRect>()
  const show = ({ currentTarget }: { currentTarget: Element }) =>
    setOver(currentTarget.getBoundingClientRect())
  const hide = () => setOver(undefined)
  return (
    <>
      <button
        type="button"
        aria-describedby={over && id}
        onFocus={show}
        onPointerEnter={show}
        onBlur={hide}
        onPointerLeave={hide}
        className="min-w-0 truncate rounded-key font-semibold text-ink underline decoration-dotted decoration-ink-faint underline-offset-3"
      >
        {groupInWords(seating)}
      </button>
      {over &&
        createPortal(
          <div
            id={id}
            role="tooltip"
            style={{ left: over.left, bottom: window.innerHeight - over.top + gap }}
            className={classes(floatingLook, 'fixed z-20 max-w-80 px-3 py-2 text-meta')}
          >
            <p className="pb-1 font-semibold">{counterText.whyThese}</p>
            <ul className="grid gap-0.5 text-ink-soft">
              {reasonsInWords(seating).map(reason => (
                <li key={reason}>{reason}</li>
              ))}
              {seating.pieces.length > 1 &&
                seating.pieces.map(piece => (
                  <li key={`${piece.areaId} ${piece.slots[0]}`} className="text-ink">
                    {pieceInWords(piece)}
                  </li>
                ))}
            </ul>
          </div>,
          document.body,
        )}
    </>
  )
}
