import type { Order, PaymentMethod } from './order'

/** The default refund method: that of the largest payment, and for a gift card the same card. */
export function usualWayBack({ payments }: Pick<Order, 'payments'>): {
  method: Extract<PaymentMethod, 'cash' | 'card' | 'gift' | 'transfer'>
  reference?: string | undefined
} {
  const [most] = payments
    .filter(({ status }) => status === 'captured')
    .sort((one, other) => other.amountMinor - one.amountMinor)
  switch (most?.method) {
    case 'gift':
      return { method: 'gift', reference: most.reference }
    case 'card':
    case 'transfer':
      return { method: most.method }
    default:
      return { method: 'cash' }
  }
}
