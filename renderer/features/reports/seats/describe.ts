import type { SeatWords } from '../../../seat-map/seat-words'
import { areaOf, labelOf, rowOf, type SeatPlan } from '../../../seat-plan/plan'
import { formatMoney, named, placeText } from '../../../ui/text'
import { booksText, reportsText } from '../../../ui/text/later'
import { type ValueFormatContext, valueText } from '../rules/value-text'
import { held, reserved, type SeatSales, unsold } from './seat-sales'

/** Describes a seat: its name, and either when and for how much it was sold or why it is unsold. */
export function describeSale(sales: SeatSales, told: ValueFormatContext, index: number): SeatWords {
  return { title: seatName(sales.plan, index), state: stateOf(sales, told, index) }
}

export const seatName = (plan: SeatPlan, index: number) =>
  placeText.seat(named(areaOf(plan, index).name), rowOf(plan, index).label, labelOf(plan, index))

function stateOf(
  { condition, soldAt, paidMinor, heldFor }: SeatSales,
  told: ValueFormatContext,
  index: number,
): string {
  const text = reportsText.seats
  switch (condition[index]) {
    case unsold:
      return text.unsold
    case reserved:
      return text.reserved
    case held:
      return text.heldFor(booksText.blockedFor[heldFor.get(index) ?? ''] ?? heldFor.get(index) ?? '')
    default: {
      const when = valueText(new Date(soldAt[index] ?? 0).toISOString(), 'instant', told)
      return text.sold(when, formatMoney(paidMinor[index] ?? 0, told.currency))
    }
  }
}
