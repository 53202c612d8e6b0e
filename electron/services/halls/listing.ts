import type { HallList, HallRow } from '#shared/contract/halls'
import { type Event, isListed } from '#shared/domain/event'
import type { Section } from '#shared/domain/venue'
import type { Hall } from '#shared/hall/halls'
import { seatCountOf } from '#shared/hall/plan'
import { type ReplicaState, venueOf } from '../../replica'

/** All halls by name, as this terminal knows them. */
export function hallList(state: ReplicaState, nowMs: number): HallList {
  const coming = eventsOf(state).filter(event => event.plan && isListed(event, nowMs))
  const halls = [...state.halls.values()].map(({ value }) => hallRow(state, value, coming))
  return {
    halls: halls.sort((a, b) => a.name.localeCompare(b.name)),
    looseSeats: looseSections(state).reduce((sum, section) => sum + seatCountOf(section), 0),
  }
}

export const eventsOf = (state: ReplicaState): Event[] =>
  [...state.houses.values()].flatMap(house => house.event?.value ?? [])

function hallRow(state: ReplicaState, { editor: _, ...hall }: Hall, coming: readonly Event[]): HallRow {
  const { hallId } = hall
  const editor = editorOf(state, state.halls.get(hallId)?.value)
  const versionsOf = (layoutId: string) =>
    [...state.plans.values()]
      .filter(({ value }) => value.hallId === hallId && value.layoutId === layoutId)
      .map(({ value: { version, state, savedAt, savedBy, textId, places } }) => {
        const performances = coming.filter(
          ({ plan }) => plan?.hallId === hallId && plan.layoutId === layoutId && plan.version === version,
        ).length
        return { version, state, savedAt, savedBy, textId, places, performances }
      })
      .sort((a, b) => b.version - a.version)
  return {
    ...hall,
    layouts: hall.layouts.map(layout => ({ ...layout, versions: versionsOf(layout.layoutId) })),
    ...(editor && { editor }),
  }
}

/** Who edits a hall, with their name. A window on a till that does not run edits nothing. */
export function editorOf(state: ReplicaState, hall: Hall | undefined): HallRow['editor'] {
  const editor = hall?.editor
  if (!editor || !state.presences.has(editor.terminalId)) return undefined
  return { ...editor, name: state.staff.get(editor.username)?.name ?? editor.username }
}

/** The venue's sections from before halls had plans, unless a hall's plan has taken them over. */
export function looseSections(state: ReplicaState): Section[] {
  const taken = new Set(
    [...state.plans.values()].flatMap(({ value }) => value.sections.map(one => one.areaId)),
  )
  const venueId = venueOf(state)?.venueId
  return [...state.sections.values()]
    .map(({ value }) => value)
    .filter(one => one.venueId === venueId && one.areaId === undefined && !taken.has(one.sectionId))
}
