import { useEffect, useState } from 'react'
import { Link } from 'wouter'
import { orderPath } from '../../../ui/paths'

let lastSeen: unknown

/** A one-line summary of the last sale or exchange, shown when the space is needed for the next customer's tickets. */
export function BriefStrip(props: {
  label: string
  title: string
  orderId: string
  number: string
  sum: string
}) {
  const { label, title, orderId, number, sum } = props
  return (
    <section
      role="status"
      aria-label={label}
      className="flex h-6 shrink-0 items-center gap-1.5 border-line border-b bg-sunken px-4 text-ink-soft text-meta"
    >
      <span className="min-w-0 grow truncate">{title}</span>
      <Link href={orderPath(orderId)} className="shrink-0 underline underline-offset-2 hover:text-ink">
        {number}
      </Link>
      {sum && <span className="font-semibold text-ink tabular-nums">{sum}</span>}
    </section>
  )
}

/** Whether `result` is still new to the cashier, who has not yet pressed a key or navigated away. Auto-repeats are ignored. */
export function useIsFresh(result: unknown): boolean {
  const [seen, setSeen] = useState(lastSeen)
  useEffect(() => {
    const onKeyDown = ({ repeat }: KeyboardEvent) => {
      if (!repeat) setSeen(result)
    }
    window.addEventListener('keydown', onKeyDown, { capture: true })
    return () => {
      lastSeen = result
      window.removeEventListener('keydown', onKeyDown, { capture: true })
    }
  }, [result])
  return seen !== result
}
