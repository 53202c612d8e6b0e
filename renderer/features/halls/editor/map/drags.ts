import { moved, resized } from '#shared/halls/edits/arrange'
import {
  type BoundingBox,
  boxAround,
  middleOf,
  middleOfShape,
  minus,
  origin,
  type Point,
  plus,
} from '#shared/halls/edits/geometry'
import { boxOf, includes, nothing, type PlanSelection, united, within } from '#shared/halls/edits/selection'
import { distance } from '#shared/halls/seating-blocks'
import { toPlan } from '../../../../seat-map/camera'
import type { MapViewport } from '../../../../seat-map/map-view'
import type { Drag } from '../../../../seat-map/use-gestures'
import { thePicture } from '../tools/picture'
import { place } from '../tools/placing'
import type { EditorTool } from '../tools/tools'
import type { Editor } from '../use-editor'
import type { MapSelection } from './picking'

/** The map interface used by a drag. A drag spans several renders, so it fetches the latest editor when it ends. */
export interface DragMap {
  editor(): Editor
  view: MapViewport
  pick(at: Point): MapSelection | undefined
  /** The box that has a resize handle, if any. */
  resizable: BoundingBox | undefined
  showFrame(box: BoundingBox | undefined): void
  /**
   * Offsets the image of the selection without editing the plan. After a drop, the offset remains until the new plan is
   * painted.
   */
  shift(by: Point, state: 'moving' | 'dropped' | 'cancelled'): void
}

/** The distances, in pixels, within which a handle can be grabbed and a move snaps into line. */
const reachPx = { handle: 10, snap: 6 }

/** Starts a drag that draws, resizes, moves or selects, depending on where it begins. A touch on empty space pans. */
export function dragFrom(map: DragMap, startPx: Point, event: PointerEvent): Drag | undefined {
  const { view, resizable } = map
  const { placing, selection, isReadOnly, select } = map.editor()
  const onPlan = ({ x, y }: Point) => toPlan(view.camera, x, y)
  const start = onPlan(startPx)
  const adds = event.shiftKey || event.ctrlKey || event.metaKey
  const inPlanUnits = (drag: Drag): Drag => ({
    ...drag,
    move: to => drag.move(onPlan(to)),
    drop: at => drag.drop(onPlan(at)),
  })
  if (placing) return inPlanUnits(drawing(map, placing.tool, start))
  if (
    resizable &&
    distance(start, { x: resizable.right, y: resizable.bottom }) * view.camera.scale < reachPx.handle
  )
    return inPlanUnits(resizing(map, resizable))
  const held = includes(selection, thePicture) ? thePicture : map.pick(start)?.selection
  if (held && !adds && !isReadOnly) {
    const moves = includes(selection, held) ? selection : held
    if (moves !== selection) select(moves)
    return inPlanUnits(moving(map, moves, start))
  }
  return event.pointerType === 'touch'
    ? undefined
    : inPlanUnits(framing(map, start, adds ? selection : nothing))
}

function drawing(map: DragMap, tool: EditorTool, from: Point): Drag {
  return {
    move: at => map.editor().setPlacing({ tool, from, at }),
    drop: at => place(map.editor(), { tool, from, at }),
    cancel: () => map.editor().setPlacing({ tool, at: from }),
  }
}

function framing(map: DragMap, start: Point, kept: PlanSelection): Drag {
  return {
    move: to => map.showFrame(boxAround([start, to])),
    drop(at) {
      const { plan, select } = map.editor()
      map.showFrame(undefined)
      select(united(kept, within(plan, boxAround([start, at]))))
    },
    cancel: () => map.showFrame(undefined),
  }
}

function resizing(map: DragMap, { left, top }: BoundingBox): Drag {
  return {
    move: to => map.showFrame({ left, top, right: Math.max(left, to.x), bottom: Math.max(top, to.y) }),
    drop(at) {
      const { plan, selection, edit } = map.editor()
      map.showFrame(undefined)
      edit(resized(plan, selection, { width: at.x - left, height: at.y - top }))
    },
    cancel: () => map.showFrame(undefined),
  }
}

/** A move snaps to the horizontal, the vertical and the axis of the stage. */
function moving(map: DragMap, selection: PlanSelection, start: Point): Drag {
  const before = map.editor().plan
  const stage = before.fixtures.find(
    ({ kind, fixtureId }) => kind === 'stage' && !selection.shapes.has(fixtureId),
  )
  const toAxis = stage ? [middleOfShape(stage).x - middleOf(boxOf(before, selection)).x] : []
  const snapped = (value: number, stops: readonly number[]) =>
    stops.find(stop => Math.abs(stop - value) * map.view.camera.scale < reachPx.snap) ?? value
  const stepTo = (to: Point) => {
    const { x, y } = minus(to, start)
    return plus(origin, { x: snapped(x, [...toAxis, 0]), y: snapped(y, [0]) })
  }
  return {
    move: to => map.shift(stepTo(to), 'moving'),
    drop(at) {
      const { plan, edit } = map.editor()
      const step = stepTo(at)
      if (step.x === 0 && step.y === 0) return map.shift(origin, 'cancelled')
      map.shift(step, 'dropped')
      edit(moved(plan, selection, step))
    },
    cancel: () => map.shift(origin, 'cancelled'),
  }
}
