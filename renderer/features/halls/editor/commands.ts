import { duplicated, freeName, movedToSection, removed } from '#shared/halls/edits/areas'
import { flipped, turned } from '#shared/halls/edits/arrange'
import {
  canBeReplaced,
  madeOrdinary,
  marked,
  paired,
  withNewZone,
  withPlaceInstead,
  withRestrictedView,
} from '#shared/halls/edits/marks'
import { curved, type RowShape, shapeOf, withRowStep, withSeatStep } from '#shared/halls/edits/row-shapes'
import {
  everything,
  nothing,
  type PlanEditResult,
  type PlanSelection,
  pictureId,
  wholeRows,
  wholeSections,
} from '#shared/halls/edits/selection'
import type { FoundSeat, HallPlan } from '#shared/halls/plan'
import { holdKinds } from '#shared/halls/venue'
import { editorText } from '../../../ui/text/later'
import { thePicture } from './tools/picture'
import type { Editor } from './use-editor'

export interface EditorCommand {
  /** The shortcut, as shown beside the command's button. */
  key: string
  /** The command's precondition. Commands without one also work on a read-only plan. */
  needs?: 'editing' | 'selection' | 'seats'
  run(editor: Editor): void
}

type PlanEdit = (plan: HallPlan, selection: PlanSelection, editor: Editor) => HallPlan | PlanEditResult

const editing = (key: string, needs: 'selection' | 'seats', edit: PlanEdit): EditorCommand => ({
  key,
  needs,
  run(editor) {
    const result = edit(editor.plan, editor.selection, editor)
    if ('sections' in result) editor.edit(result)
    else editor.edit(result.plan, result.selection)
  },
})

/** Adjusts a numeric property of the selected rows by `by`. */
const stepping = (key: string, figure: keyof RowShape, by: number): EditorCommand =>
  editing(key, 'seats', (plan, selection) => {
    const now = shapeOf(plan, selection)[figure]
    return now === undefined ? plan : rowEdits[figure](plan, selection, (Math.round(now / by) + 1) * by)
  })

export const rowEdits = { curve: curved, seatStep: withSeatStep, rowStep: withRowStep }

/** The value shared by all of `seats`, or undefined if they differ. */
export function common<T>(seats: readonly FoundSeat[], read: (found: FoundSeat) => T): T | undefined {
  const [first] = seats
  return first && seats.every(found => read(found) === read(first)) ? read(first) : undefined
}

export const grades = [1, 2, 3, 4, 5]

/** The entry after `now`. Returns the first entry if `now` is not listed, and undefined after the last. */
const after = <T>(all: readonly T[], now: unknown): T | undefined => all[all.indexOf(now as T) + 1]

const distinct = <T>(all: readonly T[]): T[] => [...new Set(all)]

export const commands = {
  selectRows: {
    key: 'Shift+R',
    run: ({ plan, seats, cursor, select }) =>
      select(wholeRows(plan, distinct(seats.map(({ row }) => row))), cursor),
  },
  selectSections: {
    key: 'Shift+S',
    run: ({ plan, seats, cursor, select }) =>
      select(wholeSections(plan, distinct(seats.map(({ section }) => section))), cursor),
  },
  selectAll: { key: 'Ctrl+A', run: ({ plan, select }) => select(everything(plan)) },
  find: { key: 'F', run: ({ ask }) => ask('find') },
  leave: {
    key: 'Escape',
    run: ({ placing, setPlacing, select }) => (placing ? setPlacing(undefined) : select(nothing)),
  },
  zoomIn: { key: '+', run: ({ mapRef }) => mapRef.current?.zoomIn() },
  zoomOut: { key: '-', run: ({ mapRef }) => mapRef.current?.zoomOut() },
  showAll: { key: '0', run: ({ mapRef }) => mapRef.current?.showAll() },
  picture: {
    key: 'P',
    needs: 'editing',
    run({ plan, selection, select, rootRef }) {
      if (plan.picture && !selection.shapes.has(pictureId)) select(thePicture)
      else rootRef.current?.querySelector<HTMLElement>('input[type=file]')?.click()
    },
  },
  newZone: {
    key: 'Z',
    needs: 'editing',
    run({ plan, selection, edit, ask, setTab, setOpenZone, setPlacing }) {
      ask('zone', () => {
        edit(
          withNewZone(plan, selection, freeName(plan.zones, editorText.usual.nthZone(plan.zones.length + 1))),
        )
        setTab('sell')
        setOpenZone(plan.zones.length)
        setPlacing(undefined)
      })
    },
  },
  ordinary: editing('O', 'seats', madeOrdinary),
  wheelchair: editing('W', 'seats', paired),
  instead: {
    key: 'Shift+W',
    needs: 'seats',
    run({ plan, selection, seats, edit, say }) {
      if (!canBeReplaced(seats)) return say(editorText.notices.notReplaced)
      const added = withPlaceInstead(plan, selection, label =>
        editorText.usual.wheelchair(label.slice(0, 10)),
      )
      edit(added.plan, added.selection)
    },
  },
  restricted: {
    key: 'X',
    needs: 'seats',
    run: ({ plan, selection, seats, edit, ask, setTab }) =>
      ask('viewNote', () => {
        if (seats.some(({ seat }) => seat.kind !== 'restricted-view'))
          edit(withRestrictedView(plan, selection, ''))
        setTab('sell')
      }),
  },
  hold: editing('H', 'seats', (plan, selection, { seats }) =>
    marked(plan, selection, {
      heldFor: after(
        holdKinds,
        common(seats, ({ seat }) => seat.heldFor),
      ),
    }),
  ),
  grade: editing('G', 'seats', (plan, selection, { seats }) =>
    marked(plan, selection, {
      grade: after(
        grades,
        common(seats, ({ seat }) => seat.grade),
      ),
    }),
  ),
  removable: editing('M', 'seats', (plan, selection, { seats }) =>
    marked(plan, selection, { isRemovable: seats.every(({ seat }) => seat.isRemovable) ? undefined : true }),
  ),
  remove: editing('Delete', 'selection', (plan, selection) => ({
    plan: removed(plan, selection),
    selection: nothing,
  })),
  duplicate: editing('Ctrl+D', 'selection', (plan, selection) =>
    selection.shapes.has(pictureId) ? plan : duplicated(plan, selection),
  ),
  flip: editing('I', 'selection', flipped),
  turnRight: editing('Q', 'selection', (plan, selection) => turned(plan, selection, 5)),
  turnLeft: editing('Shift+Q', 'selection', (plan, selection) => turned(plan, selection, -5)),
  curveMore: stepping('C', 'curve', 10),
  curveLess: stepping('Shift+C', 'curve', -10),
  seatsApart: stepping('J', 'seatStep', 0.05),
  seatsCloser: stepping('Shift+J', 'seatStep', -0.05),
  rowsApart: stepping('K', 'rowStep', 0.1),
  rowsCloser: stepping('Shift+K', 'rowStep', -0.1),
  sell: { key: 'Y', needs: 'seats', run: ({ setTab }) => setTab('sell') },
  arrange: { key: 'V', needs: 'seats', run: ({ setTab }) => setTab('arrange') },
  labels: { key: 'L', needs: 'seats', run: ({ ask, setTab }) => ask('label', () => setTab('labels')) },
  section: { key: 'U', needs: 'seats', run: ({ ask, setTab }) => ask('name', () => setTab('section')) },
  newSection: {
    key: 'Shift+U',
    needs: 'seats',
    run: ({ plan, selection, edit, ask, setTab }) =>
      ask('name', () => {
        edit(movedToSection(plan, selection, editorText.usual.section))
        setTab('section')
      }),
  },
} satisfies Record<string, EditorCommand>
export type EditorCommandName = keyof typeof commands

/** Assigns the selected seats to the zone at index `place` in the plan's list. */
export const painting = (place: number): EditorCommand =>
  editing(String(place + 1), 'seats', (plan, selection) => {
    const zone = plan.zones[place]
    return zone ? marked(plan, selection, { zone: zone.zoneId }) : plan
  })

/** Runs a command, or explains why it cannot run. */
export function carryOut(editor: Editor, { needs, run }: EditorCommand): void {
  const { isReadOnly, placing, seats, selection, say } = editor
  const hasSeats = !placing && seats.length > 0
  const hasAny = hasSeats || (!placing && selection.shapes.size > 0)
  if (needs && isReadOnly) say(editorText.notices.readOnly)
  else if ((needs === 'seats' && !hasSeats) || (needs === 'selection' && !hasAny))
    say(editorText.notices.selectFirst)
  else run(editor)
}
