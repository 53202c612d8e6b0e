import { create } from 'zustand'
import { type SeatPlan, seatKinds } from '../../seat-plan/plan'
import { look } from './looks'

const markedKinds = ['wheelchair', 'companion', 'restricted-view'] as const
export type MarkedKind = (typeof markedKinds)[number]

/** The kinds of seat in this plan that are marked on the map. */
export const markedKindsIn = (plan: SeatPlan): MarkedKind[] =>
  markedKinds.filter(kind => plan.kind.includes(seatKinds.indexOf(kind)))

/** What the legend can highlight besides the price zones. */
export type LegendEntry = Exclude<keyof typeof look, 'free' | 'notOnSale' | 'returning'> | MarkedKind
export type MapFilter = { by: 'zones'; zones: readonly string[] } | { by: 'entry'; entry: LegendEntry }

/** The map's current highlight. Other seats are dimmed but can still be sold. */
export const useMapFilter = create<{ filter: MapFilter | undefined }>(() => ({ filter: undefined }))

/** Sets the highlight, or clears it if the same one is already set. */
export function toggleFilter(filter: MapFilter): void {
  useMapFilter.setState(state => ({ filter: isSame(state.filter, filter) ? undefined : filter }))
}

export function clearFilter(): void {
  useMapFilter.setState({ filter: undefined })
}

/** Whether two filters highlight the same thing. */
export function isSame(a: MapFilter | undefined, b: MapFilter): boolean {
  if (a?.by === 'entry') return b.by === 'entry' && a.entry === b.entry
  return a?.by === 'zones' && b.by === 'zones' && a.zones.join('\n') === b.zones.join('\n')
}

/** Returns a predicate for the seats that are not dimmed. */
export function litBy(
  filter: MapFilter | undefined,
  plan: SeatPlan,
  looks: Uint8Array,
): (index: number) => boolean {
  if (!filter) return () => true
  if (filter.by === 'zones') {
    const zones = plan.zones.map(zone => filter.zones.includes(zone))
    return index => zones[plan.zone[index] ?? -1] ?? false
  }
  const own = (look as Partial<Record<LegendEntry, number>>)[filter.entry]
  if (own === undefined) return index => seatKinds[plan.kind[index] ?? -1] === filter.entry
  return index => looks[index] === own
}
