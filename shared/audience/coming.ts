import type { CustomerOrder, CustomerPerformance } from './contract'

/** The performances that a customer can still attend with this order, whether it is paid or reserved. */
export function comingIn({ status, performances, lines }: CustomerOrder): CustomerPerformance[] {
  if (status !== 'sold' && status !== 'reserved') return []
  return performances.filter(
    ({ eventId, state }) => state === 'coming' && lines.some(line => line.eventId === eventId),
  )
}
