import { UnreadableFile } from '../../files/unreadable'
import { type PlanSeat, seatsAtMost } from '../plan'
import type { Point } from '../seating-blocks'
import type { Fixture } from '../venue'

export type DraftSeatMarks = Partial<
  Pick<PlanSeat, 'kind' | 'door' | 'viewNote' | 'grade' | 'heldFor' | 'isRemovable'>
>

/** A seat as a file describes it: by names, in the file's units. */
export interface DraftSeat extends Point {
  section: string
  row: string
  label: string
  zone?: string | undefined
  level?: string | undefined
  /** The seat's permanent id in the file. */
  guid?: string | undefined
  /** For a companion seat: the guid of its wheelchair space, or that space's label in the same row. */
  companionOf?: string | undefined
  isAtTable?: boolean | undefined
  marks?: DraftSeatMarks
  line?: number | undefined
}

export interface DraftFixture extends Pick<Fixture, 'kind' | 'label'> {
  points: Point[]
}

/** The intermediate result of every format's reader. Later steps modify it in place to produce a plan. */
export interface PlanDraft {
  /** `none`: the file has no positions. `own`: it uses its own unit. `seats`: it uses seat widths. */
  units: 'none' | 'own' | 'seats'
  seats: DraftSeat[]
  fixtures: DraftFixture[]
  standing: { name: string; capacity: number; points: Point[] }[]
  /** The zones that the file declares, if its format lists them. */
  zones?: { name: string; colour?: string | undefined }[]
  /** Section ids keyed by name, for a file that we exported. */
  areaIds?: Map<string, string>
}

export const emptyDraft = (units: PlanDraft['units']): PlanDraft => ({
  units,
  seats: [],
  fixtures: [],
  standing: [],
})

/** @throws UnreadableFile if the file describes more seats than a plan can have */
export function checkSeatCount(count: number): void {
  if (count > seatsAtMost) throw new UnreadableFile('too-many-seats', seatsAtMost)
}

/** Groups items by key, in the order in which the keys first appear. No group is empty. */
export function groupsOf<T>(things: Iterable<T>, keyOf: (thing: T) => unknown): [T, ...T[]][] {
  const groups = new Map<unknown, [T, ...T[]]>()
  for (const thing of things) {
    const key = keyOf(thing)
    const group = groups.get(key)
    if (group) group.push(thing)
    else groups.set(key, [thing])
  }
  return [...groups.values()]
}

export type InRow = Pick<DraftSeat, 'section' | 'row'>

export const sectionsOf = <T extends InRow>(seats: readonly T[]) =>
  groupsOf(seats, seat => seat.section.toLowerCase())
export const rowsOf = <T extends InRow>(seats: readonly T[]) =>
  groupsOf(seats, seat => `${seat.section}\n${seat.row}`.toLowerCase())
