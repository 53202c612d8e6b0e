import { Link } from 'wouter'
import { orderPath } from '../../../ui/paths'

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
