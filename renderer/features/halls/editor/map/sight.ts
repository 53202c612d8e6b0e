import { sizeOf } from '#shared/halls/edits/arrange'
import { type BoundingBox, cornersOf, isWithin, middleOf, pointsOf } from '#shared/halls/edits/geometry'
import { centred, framing, grown, type Size, toScreen } from '../../../../seat-map/camera'
import type { MapViewport } from '../../../../seat-map/map-view'

/** An object counts as out of view if it is within `edge` pixels of an edge or smaller than `least` pixels. */
const sight = { edge: 16, least: 7 }

/** Moves the camera as little as needed to show `box`. */
export function bringIntoSight(view: MapViewport, size: Size, box: BoundingBox): void {
  const { camera } = view
  const seen = grown({ left: 0, top: 0, right: size.width, bottom: size.height }, -sight.edge)
  const isSeen = pointsOf(cornersOf(box)).every(({ x, y }) => isWithin(seen, toScreen(camera, x, y)))
  const { width, height } = sizeOf(box)
  const isTiny = (Math.max(width, height) + 1) * camera.scale < sight.least
  const framed = framing({ pitch: 1 }, grown(box, isTiny ? 12 : 0), size)
  const { x, y } = middleOf(box)
  if (isTiny) view.goTo(framed)
  else if (!isSeen) view.goTo(centred(Math.min(camera.scale, framed.scale), x, y, size))
}
