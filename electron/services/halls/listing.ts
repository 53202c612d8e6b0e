import { type Event, isListed, type PlanVersionId } from '#shared/events/event'
import type { HallList, HallRow } from '#shared/halls/contract'
import type { Hall } from '#shared/halls/halls'
import { seatCountOf } from '#shared/halls/plan'
import type { Section } from '#shared/halls/venue'
import { loadedEvents, type ReplicaState, venueOf } from '../../data/replica'

/** All halls known to this terminal, sorted by name. */
export function hallList(state: ReplicaState, nowMs: number): HallList {
  const coming = loadedEvents(state).filter(event => event.status !== 'cancelled' && isListed(event, nowMs))
  const halls = [...state.halls.values()].map(({ value }) => hallRow(state, value, coming))
  return {
    halls: halls.sort((a, b) => a.name.localeCompare(b.name)),
    looseSeats: looseSections(state).reduce((sum, section) => sum + seatCountOf(section), 0),
  }
}

export const eventsOf = (state: ReplicaState): Event[] =>
  [...state.inventories.values()].flatMap(inventory => inventory.event?.value ?? [])

function hallRow(state: ReplicaState, stored: Hall, coming: readonly Event[]): HallRow {
  const { editor: _, ...hall } = stored
  const editor = editorOf(state, stored)
  const layouts = hall.layouts.map(layout => ({
    ...layout,
    ...versionsOf(state, hall.hallId, layout.layoutId, coming),
  }))
  return { ...hall, layouts, ...(editor && { editor }) }
}

function versionsOf(state: ReplicaState, hallId: string, layoutId: string, coming: readonly Event[]) {
  const isOfLayout = (plan: PlanVersionId | undefined) =>
    plan?.hallId === hallId && plan.layoutId === layoutId
  const stored = [...state.plans.values()].map(({ value }) => value).filter(isOfLayout)
  const own = coming.filter(({ plan }) => isOfLayout(plan))
  const published = stored.find(one => one.state === 'published')
  // An event that predates hall plans belongs to the layout that adopted its sections.
  const older = coming.filter(
    ({ plan, eventId }) =>
      !plan && published?.sections.some(one => state.inventories.get(eventId)?.areas.has(one.areaId)),
  )
  const versions = stored.map(({ version, state, savedAt, savedBy, textId, places }) => {
    const performances = own.filter(({ plan }) => plan?.version === version).length
    return { version, state, savedAt, savedBy, textId, places, performances }
  })
  return {
    versions: versions.sort((a, b) => b.version - a.version),
    behind: published
      ? older.length + own.filter(({ plan }) => plan?.version !== published.version).length
      : 0,
  }
}

/** The user who is editing a hall, with their name. Ignores a window on a till that is not running. */
export function editorOf(state: ReplicaState, hall: Hall | undefined): HallRow['editor'] {
  const editor = hall?.editor
  if (!editor || !state.presences.has(editor.terminalId)) return undefined
  return { ...editor, name: state.staff.get(editor.username)?.name ?? editor.username }
}

/** The venue's sections that predate hall plans and have not been adopted by one. */
export function looseSections(state: ReplicaState): Section[] {
  const taken = new Set(
    [...state.plans.values()].flatMap(({ value }) => value.sections.map(one => one.areaId)),
  )
  const venueId = venueOf(state)?.venueId
  return [...state.sections.values()]
    .map(({ value }) => value)
    .filter(one => one.venueId === venueId && one.areaId === undefined && !taken.has(one.sectionId))
}
