import { saleRanges } from '#shared/events/sale-ranges'
import type { SeatPlan } from '../../../seat-plan/plan'
import { columnOf, type ReportRow } from '../rules/table'

/** A seat's condition is an index into shared/events/sale-ranges if it is sold, or else one of these. */
export const unsold = saleRanges.length
export const reserved = unsold + 1
export const held = unsold + 2

/** When and for how much the seats of a venue were sold, by seat index, as the reporting copy says. */
export interface SeatSales {
  plan: SeatPlan
  condition: Uint8Array
  /** Milliseconds since 1970. */
  soldAt: Float64Array
  paidMinor: Float64Array
  /** What a seat is blocked for. */
  heldFor: ReadonlyMap<number, string>
}

const places = ['areaId', 'standing', 'slots', 'ranges', 'instants', 'amounts'].map(
  key => columnOf('seats-packed', key).at,
)

/** Puts what the report `seats-packed` says onto a plan. Places that the plan does not have are left out. */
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
