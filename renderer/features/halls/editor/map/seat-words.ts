import type { FoundSeat, HallPlan } from '#shared/halls/plan'
import type { SeatWords } from '../../../../seat-map/seat-words'
import { planText } from '../../../../ui/text'
import { editorText } from '../../../../ui/text/later'

export const nameOf = ({ section, row, seat }: FoundSeat): string =>
  planText.seatAt(section.name, row.label, seat.label)

/** The full description of a seat. */
export function wordsOf({ zones }: HallPlan, found: FoundSeat | undefined): SeatWords {
  if (!found) return { title: '', state: '' }
  const { seat } = found
  const door = seat.door ?? found.section.door
  const notes = [
    seat.kind !== 'seat' && planText.kinds[seat.kind],
    seat.viewNote,
    seat.insteadOf && editorText.marks.insteadOf(seat.insteadOf.length),
    seat.heldFor && editorText.marks.heldFor(planText.holds[seat.heldFor]),
    seat.isRemovable && editorText.marks.removable,
    seat.grade && editorText.marks.grade(seat.grade),
    door && editorText.marks.door(door),
  ].filter(Boolean)
  return {
    title: nameOf(found),
    state: zones.find(({ zoneId }) => zoneId === seat.zone)?.name ?? editorText.noZone,
    ...(notes.length > 0 && { note: notes.join(' · ') }),
  }
}
