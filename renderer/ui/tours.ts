import { Activity, ChartColumn, type LucideIcon, Ticket } from 'lucide-react'
import type { Welcome } from '#shared/base/system-contract'
import type { AnnouncedEvent } from '#shared/events/contract'
import { counterPath } from './paths'

export type DemoUser = Welcome['demoUsers'][number]

/** One of the demo's three ways in: a person, and the screen on which they land. */
export interface Tour {
  role: 'cashier' | 'manager' | 'admin'
  Icon: LucideIcon
  user: DemoUser
  /**
   * @param events sorted by their start
   * @param waiting the performance of a basket that is open, or else the one that the counter showed last
   */
  path(events: readonly AnnouncedEvent[], waiting?: string): string
}

/** Enough for a newcomer's trials and for the second cashier, who leaves the last places alone. */
const roomyPlaces = 200

function roomyCounter(events: readonly AnnouncedEvent[], waiting?: string): string {
  if (waiting) return counterPath(waiting)
  const roomy = events.find(
    ({ status, left, start }) =>
      status === 'on-sale' && left >= roomyPlaces && Date.parse(start) > Date.now(),
  )
  return roomy ? counterPath(roomy.eventId) : '/counter'
}

const ways: readonly Omit<Tour, 'user'>[] = [
  { role: 'cashier', Icon: Ticket, path: roomyCounter },
  { role: 'manager', Icon: ChartColumn, path: () => '/reports/overview' },
  { role: 'admin', Icon: Activity, path: () => '/cluster/health' },
]

/** Each way is taken by the first user of its role. A real venue has no such users, and so no tours. */
export const toursOf = (users: readonly DemoUser[]): Tour[] =>
  ways.flatMap(way => {
    const user = users.find(({ role }) => role === way.role)
    return user ? { ...way, user } : []
  })
