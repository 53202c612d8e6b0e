import { stagesAmong } from '#shared/halls/venue'
import type { MoveDrawing } from '#shared/moves/contract'
import type { Survey } from './survey'

/** The new plan with its occupied seats, and the seats removed from the old plan. */
export function drawingOf({ before, after, target, room }: Survey): MoveDrawing {
  const taken = new Map(after.seating.areas.map(({ areaId }) => [areaId, [] as number[]]))
  for (const seat of after.seating.seats()) if (!room.isFree(seat)) taken.get(seat.areaId)?.push(seat.slot)
  const sections = after.seating.areas.map(({ areaId, name, section }) => ({
    areaId,
    sectionJson: JSON.stringify({ ...section, name }),
    taken: taken.get(areaId) ?? [],
  }))
  const vanishing = before.seating.areas.flatMap(({ areaId, name, section }) => {
    const rows = section.rows
      .map(row => ({ ...row, seats: row.seats.filter(({ slot }) => !after.seating.at({ areaId, slot })) }))
      .filter(row => row.seats.length > 0)
    return rows.length > 0 ? [{ areaId, sectionJson: JSON.stringify({ ...section, name, rows }) }] : []
  })
  const { fixtures, standing } = target.plan
  return { sections, vanishing, stages: stagesAmong(fixtures), fixtures, standing }
}
