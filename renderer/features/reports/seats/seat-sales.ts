import { saleRanges } from '#shared/events/sale-ranges'
import type { SeatPlan } from '../../../seat-plan/plan'
import { columnOf, type ReportRow } from '../rules/table'

/** A sold seat's condition is an index into shared/events/sale-ranges. Any other seat has one of these conditions. */
export const unsold = saleRanges.length
export const reserved = unsold + 1
export const held = unsold + 2

/** The time and price at which each of an event's seats was sold, indexed by seat. Taken from the reporting copy. */
export interface SeatSales {
  plan: SeatPlan
  condition: Uint8Array
  /** Milliseconds since 1970. */
  soldAt: Float64Array
  paidMinor: Float64Array
  /** The reason why each blocked seat is blocked. */
  heldFor: ReadonlyMap<number, string>
}

const places = ['areaId', 'standing', 'slots', 'ranges', 'instants', 'amounts'].map(
  key => columnOf('seats-packed', key).at,
)

/** Maps the rows of the `seats-packed` report onto a plan. Places that are not on the plan are skipped. */
export function seatSalesOf(plan: SeatPlan, rows: readonly ReportRow[]): SeatSales {
  const condition = new Uint8Array(plan.count).fill(unsold)
  const soldAt = new Float64Array(plan.count)
  const paidMinor = new Float64Array(plan.count)
  const heldFor = new Map<number, string>()
  for (const row of rows) {
    const [areaId = '', what = '', ...lists] = places.map(at => String(row[at]))
    const [slots = [], ranges = [], instants = [], amounts = []] = lists.map(
      list => JSON.parse(list) as number[],
    )
    const area = plan.areas.find(area => area.areaId === areaId)
    for (const [n, slot] of slots.entries()) {
      const index = area?.indexOfSlot[slot] ?? -1
      if (index < 0) continue
      if (what === 'sold') {
        condition[index] = ranges[n] ?? unsold
        soldAt[index] = (instants[n] ?? 0) * 1_000
        paidMinor[index] = amounts[n] ?? 0
      } else if (what === 'reserved') condition[index] = reserved
      else {
        condition[index] = held
        heldFor.set(index, what)
      }
    }
  }
  return { plan, condition, soldAt, paidMinor, heldFor }
}
