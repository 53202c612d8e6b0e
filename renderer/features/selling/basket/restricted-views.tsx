import { EyeOff } from 'lucide-react'
import type { TicketLine } from '#shared/orders/order'
import { restrictedViews } from '../../../sale/rules/notices'

/** Lists the restricted-view seats in the basket, with the reason for each. */
export function RestrictedViews({ lines }: { lines: readonly TicketLine[] }) {
  const sentences = restrictedViews(lines)
  if (sentences.length === 0) return null
  return (
    <p
      role="note"
      title={sentences.join(' ')}
      className="flex shrink-0 gap-2 border-warn-line border-t bg-warn-soft px-4 py-1.5 font-semibold text-meta text-warn"
    >
      <EyeOff size={16} aria-hidden className="shrink-0" />
      <span className="line-clamp-3 [overflow-wrap:anywhere]">{sentences.join(' ')}</span>
    </p>
  )
}
