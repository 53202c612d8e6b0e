import { Activity, ChartColumn, type LucideIcon, Ticket } from 'lucide-react'
import type { Welcome } from '#shared/base/system-contract'
import type { AnnouncedEvent } from '#shared/events/contract'
import { venueNow } from './dates'
import { counterPath } from './paths'

export type DemoUser = Welcome['demoUsers'][number]

/** One of the demo's three entry points: a user, and the screen they land on. */
export interface Tour {
  role: 'cashier' | 'manager' | 'admin'
  Icon: LucideIcon
  user: DemoUser
  /**
   * @param events sorted by start time
   * @param waiting the performance in the open basket or, if there is none, the one last shown at the counter
   */
  path(events: readonly AnnouncedEvent[], waiting?: string): string
}

/** Enough places for both a new user's experiments and the second cashier, who never sells the last few. */
const roomyPlaces = 200

function roomyCounter(events: readonly AnnouncedEvent[], waiting?: string): string {
  if (waiting) return counterPath(waiting)
  const roomy = events.find(
    ({ status, left, start }) =>
      status === 'on-sale' && left >= roomyPlaces && Date.parse(start) > venueNow(),
  )
  return roomy ? counterPath(roomy.eventId) : '/counter'
}

const ways: readonly Omit<Tour, 'user'>[] = [
  { role: 'cashier', Icon: Ticket, path: roomyCounter },
  { role: 'manager', Icon: ChartColumn, path: () => '/reports/overview' },
  { role: 'admin', Icon: Activity, path: () => '/cluster/health' },
]

/** Each tour uses the first demo user with its role. A real venue has no demo users, and so no tours. */
export const toursOf = (users: readonly DemoUser[]): Tour[] =>
  ways.flatMap(way => {
    const user = users.find(({ role }) => role === way.role)
    return user ? { ...way, user } : []
  })
