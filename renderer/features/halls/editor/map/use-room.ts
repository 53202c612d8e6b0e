import { useCallback, useState } from 'react'
import { sizeOf } from '#shared/halls/edits/arrange'
import {
  type BoundingBox,
  boxAround,
  cornersOf,
  isWithin,
  middleOf,
  type Point,
  pointsOf,
} from '#shared/halls/edits/geometry'
import { grown, type Size, wholeVenue, zoomed } from '../../../../seat-map/camera'

/** In seat widths: the free room around the plan, and the least that an empty plan offers. */
const margin = 1.5
const least = { width: 30, height: 20 }
/** The view is fitted again when it has become this many times too large. */
const tooLarge = 2
/** The editor can be zoomed out to this part of the whole plan's size, to draw beside it. */
const widestZoom = 0.35

function roomFor(points: readonly Point[]): BoundingBox {
  const box = grown(boxAround(points), margin)
  const { x, y } = middleOf(box)
  const half = { x: least.width / 2, y: least.height / 2 }
  return boxAround([
    ...pointsOf(cornersOf(box)),
    { x: x - half.x, y: y - half.y },
    { x: x + half.x, y: y + half.y },
  ])
}

/**
 * The part of the plan that the editor shows as a whole. It stays while `points` are in it, so that the plan does not
 * jump with every edit.
 */
export function useRoom(points: readonly Point[]) {
  const fitted = roomFor(points)
  const [room, setRoom] = useState(fitted)
  const [has, needs] = [sizeOf(room), sizeOf(fitted)]
  const isTooLarge = has.width > needs.width * tooLarge || has.height > needs.height * tooLarge
  if (isTooLarge || !points.every(point => isWithin(room, point))) setRoom(fitted)
  const layOut = useCallback(
    (size: Size) => {
      const camera = wholeVenue({ bounds: room, pitch: 1 }, size)
      return { camera, widest: zoomed(camera, widestZoom, size.width / 2, size.height / 2) }
    },
    [room],
  )
  return { layOut, fit: () => setRoom(fitted) }
}
