import { KeyRound } from 'lucide-react'
import { readableAddress } from '#shared/base/readable-address'
import type { BuyerName } from '#shared/orders/find-orders'
import { buyerText } from './text'

/** The mark shown beside a registered customer's name in a list. */
export function PasswordMark({ customer }: { customer: BuyerName }) {
  if (customer.unconfirmed)
    return (
      <span className="mr-auto min-w-0 truncate text-meta text-warn">
        {buyerText.unconfirmed(readableAddress(customer.unconfirmed.email))}
      </span>
    )
  if (!customer.hasPassword) return null
  return (
    <span
      role="img"
      title={buyerText.hasPassword}
      aria-label={buyerText.hasPassword}
      className="mr-auto shrink-0 text-ink-soft"
    >
      <KeyRound size={14} aria-hidden />
    </span>
  )
}
