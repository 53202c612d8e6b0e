import { X } from 'lucide-react'
import { type ReactNode, useEffect, useRef } from 'react'
import { IconButton } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { Money } from '../../../ui/money'
import { counterText } from '../../../ui/text'

const rowLook =
  'grid h-9 any-pointer-coarse:h-11 scroll-mt-8 grid-cols-[auto_minmax(0,1fr)_auto_auto_--spacing(9)] items-center gap-x-1.5 pl-4'
const tileShape = 'grid h-6 min-w-6.5 place-items-center rounded-key px-1 font-[650] text-meta tabular-nums'

/** Scrolls a line into view when it is added, and whenever `state` changes. */
function useScrolledTo(state: string | number) {
  const row = useRef<HTMLLIElement>(null)
  // biome-ignore lint/correctness/useExhaustiveDependencies: a line that has changed must be visible.
  useEffect(() => {
    // Scrolling forces a layout, so wait for the frame, which needs one anyway.
    const frame = requestAnimationFrame(() => row.current?.scrollIntoView({ block: 'nearest' }))
    return () => cancelAnimationFrame(frame)
  }, [state])
  return row
}

/**
 * Keeps the space for a line whose seats are still being held. It has no amount and no controls. Screen readers skip it,
 * because the seats are announced once they are held.
 */
export function PendingLine({ count, detail }: { count: number; detail: string }) {
  return (
    <li ref={useScrolledTo(count)} aria-hidden className={rowLook}>
      <span className={classes(tileShape, 'border-2 border-accent-fill text-accent')}>
        {count > 1 && `${count}×`}
      </span>
      <span className="min-w-0">
        <span className="block truncate text-ink-soft text-label leading-4.25">
          {counterText.findingSeats(count)}
        </span>
        <span className="block truncate text-ink-faint text-meta leading-3.75">{detail}</span>
      </span>
    </li>
  )
}

/** One line of the basket, with its total and a remove button. */
export function Line(props: {
  tile: ReactNode
  tileLook: string
  title: string
  detail: string
  isWarning?: boolean
  price?: ReactNode
  /** A text description of the whole line. */
  name: string
  totalMinor: number
  currency: string
  isGoing: boolean
  /** The next price key changes this line's price type. */
  isChosen?: boolean
  onRemove: () => void
}) {
  const { tile, tileLook, title, detail, price, name, totalMinor, currency } = props
  const { isWarning = false, isGoing, isChosen = false, onRemove } = props
  const row = useScrolledTo(`${totalMinor} ${isChosen}`)
  return (
    <li
      ref={row}
      aria-label={name}
      aria-current={isChosen || undefined}
      aria-busy={isGoing || undefined}
      className={classes(
        isChosen && 'bg-accent-soft shadow-[inset_3px_0_0_var(--color-accent-fill)]',
        rowLook,
        isGoing && 'text-ink-off',
      )}
    >
      <span aria-hidden className={classes(tileShape, tileLook)}>
        {tile}
      </span>
      <span className="min-w-0">
        <span className="block truncate text-label leading-4.25">{title}</span>
        <span
          title={detail}
          className={classes(
            'block truncate text-meta leading-3.75',
            isWarning ? 'font-semibold text-warn' : 'text-ink-faint',
          )}
        >
          {detail}
        </span>
      </span>
      <span>{price}</span>
      <span className="min-w-13.5 text-right text-label tabular-nums">
        <Money minor={totalMinor} currency={currency} />
      </span>
      <IconButton
        label={counterText.remove(name)}
        className="justify-self-end any-pointer-coarse:size-11"
        disabled={isGoing}
        onClick={onRemove}
      >
        <X size={16} aria-hidden />
      </IconButton>
    </li>
  )
}
