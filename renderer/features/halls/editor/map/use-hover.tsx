import { type PointerEvent, useState } from 'react'
import type { Point } from '#shared/halls/edits/geometry'
import { type Size, toPlan } from '../../../../seat-map/camera'
import type { MapViewport } from '../../../../seat-map/map-view'
import { SeatTip } from '../../../../seat-map/seat-tip'
import type { DrawnPlan } from './drawn-plan'
import { wordsOf } from './seat-words'

/** The pointer picks the nearest seat within this distance. It is measured in pitches, or in pixels when seats are small. */
const reach = { pitches: 0.62, pixels: 3 }

/** The seat under a point of the plan. */
export function seatUnder({ plan, grid }: DrawnPlan, view: MapViewport, { x, y }: Point): number | undefined {
  return grid.nearest(x, y, Math.max(reach.pitches * plan.pitch, reach.pixels / view.camera.scale))
}

/** The plan coordinates of a pointer event on the map. */
export function pointUnder(
  view: MapViewport,
  event: { clientX: number; clientY: number; currentTarget: Element },
): Point {
  const { left, top } = event.currentTarget.getBoundingClientRect()
  return toPlan(view.camera, event.clientX - left, event.clientY - top)
}

/** The tooltip for the seat under the mouse, and the map event handlers that drive it. */
export function useHover(drawn: DrawnPlan, view: MapViewport | undefined, size: Size) {
  const [index, setIndex] = useState<number>()
  const hide = () => setIndex(undefined)
  const found = index === undefined ? undefined : drawn.seatAt(index)
  return {
    tip: view && found && index !== undefined && (
      <SeatTip
        plan={drawn.plan}
        camera={view.camera}
        size={size}
        index={index}
        words={wordsOf(drawn.hall, found)}
      />
    ),
    handlers: {
      onPointerDown: hide,
      onPointerLeave: hide,
      onWheel: hide,
      onKeyDown: hide,
      onPointerMove(event: PointerEvent) {
        if (view && event.buttons === 0) setIndex(seatUnder(drawn, view, pointUnder(view, event)))
      },
    },
  }
}
