import { folded } from '../../base/folded'
import { newIdFor, newSeatIds } from '../ids'
import type { HallPlan, PlanRow, PlanSeat, PlanSection, StandingArea } from '../plan'
import type { Fixture } from '../venue'
import { moved, sizeOf } from './arrange'
import { inserted, patched, tidied, withRows, withSections } from './change'
import { usualStep } from './geometry'
import { nextRowLabels } from './labels'
import { boxOf, type PlanEditResult, type PlanSelection, pictureId, selectionOf } from './selection'

/** Returns `name` or, if it is already used in `others`, `name 2`, `name 3` and so on. */
export function freeName(others: readonly { name: string }[], name: string): string {
  const taken = new Set(others.map(other => folded(other.name)))
  const stem = name.replace(/ \d+$/, '').slice(0, 50)
  let free = name
  for (let n = 2; taken.has(folded(free)); n++) free = `${stem} ${n}`
  return free
}

export const areasOf = (plan: HallPlan) => [...plan.sections, ...plan.standing]

/** The name and id of a new area. */
export function newArea(plan: HallPlan, wanted: string): { areaId: string; name: string } {
  const name = freeName(areasOf(plan), wanted)
  return { areaId: newIdFor(name), name }
}

type AreaFields = Partial<Pick<StandingArea, 'name' | 'level' | 'door' | 'capacity'>>

/** Changes a section or a standing area. */
export const withArea = (plan: HallPlan, areaId: string, fields: AreaFields): HallPlan => ({
  ...withSections(plan, section => (section.areaId === areaId ? patched(section, fields) : section)),
  standing: plan.standing.map(area => (area.areaId === areaId ? patched(area, fields) : area)),
})

export const withFixture = (
  plan: HallPlan,
  fixtureId: string,
  fields: Partial<Pick<Fixture, 'label' | 'kind'>>,
): HallPlan => ({
  ...plan,
  fixtures: plan.fixtures.map(fixture =>
    fixture.fixtureId === fixtureId ? { ...fixture, ...fields } : fixture,
  ),
})

export function removed(plan: HallPlan, { seats, shapes }: PlanSelection): HallPlan {
  const rest = withRows(plan, row => {
    const staying = row.seats.filter(seat => !seats.has(seat.seatId))
    return staying.length === row.seats.length ? row : { ...row, seats: staying }
  })
  return patched(rest, {
    standing: plan.standing.filter(({ areaId }) => !shapes.has(areaId)),
    fixtures: plan.fixtures.filter(({ fixtureId }) => !shapes.has(fixtureId)),
    picture: shapes.has(pictureId) ? undefined : plan.picture,
  })
}

const selectedRows = ({ rows }: PlanSection, { seats }: PlanSelection): PlanRow[] =>
  rows
    .map(row => ({ ...row, seats: row.seats.filter(seat => seats.has(seat.seatId)) }))
    .filter(row => row.seats.length > 0)

/** Adds rows to a section, adding the section to the plan if it is new. Rows with the same label are merged. */
export function withRowsIn(plan: HallPlan, section: PlanSection, added: readonly PlanRow[]): HallPlan {
  const rows = [...section.rows]
  for (const row of added) {
    const at = rows.findIndex(candidate => candidate.label === row.label && candidate.isTable === row.isTable)
    const same = rows[at]
    if (same) rows[at] = { ...same, seats: row.seats.reduce(inserted, same.seats) }
    else rows.push(row)
  }
  const filled = tidied({ ...section, rows })
  const at = plan.sections.findIndex(({ areaId }) => areaId === section.areaId)
  return { ...plan, sections: at < 0 ? [...plan.sections, filled] : plan.sections.with(at, filled) }
}

/** Moves the selected seats to another section, or to a new one with this name. They keep their ids and labels. */
export function movedToSection(plan: HallPlan, selection: PlanSelection, to: PlanSection | string): HallPlan {
  const from = plan.sections.filter(section => section !== to)
  const rows = from.flatMap(section => selectedRows(section, selection))
  const rest = removed(plan, selectionOf(rows.flatMap(row => row.seats)))
  const { level, door } = from.find(section => selectedRows(section, selection).length > 0) ?? {}
  const section =
    typeof to === 'string'
      ? { ...newArea(rest, to), ...(level && { level }), ...(door && { door }), rows: [] }
      : to
  return rows.length === 0 ? plan : withRowsIn(rest, section, rows)
}

/**
 * Duplicates the selection. A whole section is copied to a new section beside the original. A copied table is also placed
 * beside the original. Copied rows go behind the originals and get the next unused labels.
 */
export function duplicated(plan: HallPlan, selection: PlanSelection): PlanEditResult {
  const nextId = newSeatIds()
  const ids = new Map([...selection.seats, ...selection.shapes].map(id => [id, nextId()]))
  const copyOf = (seat: PlanSeat) =>
    patched(seat, {
      seatId: ids.get(seat.seatId),
      companionOf: seat.companionOf && (ids.get(seat.companionOf) ?? nextId()),
      insteadOf: seat.insteadOf?.map(id => ids.get(id) ?? nextId()),
    })
  let copy = withShapesCopied(plan, selection, ids)
  let isBehind = false
  for (const section of plan.sections) {
    const rows = selectedRows(section, selection).map(row => ({ ...row, seats: row.seats.map(copyOf) }))
    if (rows.length === 0) continue
    const isTable = rows.every(row => row.isTable)
    const isWhole =
      section.rows.length > 1 && section.rows.every(row => row.seats.every(seat => ids.has(seat.seatId)))
    const labels = nextRowLabels(section, rows.length, { isTable })
    if (isWhole && !isTable)
      copy = withRowsIn(copy, { ...section, ...newArea(copy, section.name), rows: [] }, rows)
    else
      copy = withRowsIn(
        copy,
        section,
        rows.map((row, n) => ({ ...row, label: labels[n] ?? row.label })),
      )
    isBehind ||= !isWhole && !isTable
  }
  const copiesOf = (all: ReadonlySet<string>) => new Set([...all].flatMap(id => ids.get(id) ?? []))
  const copies = { seats: copiesOf(selection.seats), shapes: copiesOf(selection.shapes) }
  const { width, height } = sizeOf(boxOf(plan, selection))
  const by = isBehind ? { x: 0, y: height + usualStep.row } : { x: width + usualStep.aisle, y: 0 }
  return { plan: moved(copy, copies, by), selection: copies }
}

function withShapesCopied(
  plan: HallPlan,
  { shapes }: PlanSelection,
  ids: ReadonlyMap<string, string>,
): HallPlan {
  const fixtures = plan.fixtures
    .filter(({ fixtureId }) => shapes.has(fixtureId))
    .map(fixture => ({ ...fixture, fixtureId: ids.get(fixture.fixtureId) ?? '' }))
  const copy = { ...plan, fixtures: [...plan.fixtures, ...fixtures], standing: [...plan.standing] }
  for (const area of plan.standing.filter(({ areaId }) => shapes.has(areaId)))
    copy.standing.push({
      ...area,
      areaId: ids.get(area.areaId) ?? '',
      name: freeName(areasOf(copy), area.name),
    })
  return copy
}
