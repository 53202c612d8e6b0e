import type { CustomerOrder, CustomerPerformance } from './contract'

/** The performances that a guest can still go to with this order, paid or reserved. */
export function comingIn({ status, performances, lines }: CustomerOrder): CustomerPerformance[] {
  if (status !== 'sold' && status !== 'reserved') return []
  return performances.filter(
    ({ eventId, state }) => state === 'coming' && lines.some(line => line.eventId === eventId),
  )
}
