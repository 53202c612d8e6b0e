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

/** The margin around the plan and the minimum size of an empty plan, in seat widths. */
const margin = 1.5
const least = { width: 30, height: 20 }
/** The view is refitted when it is too large by this factor. */
const tooLarge = 2
/** The minimum zoom, as a fraction of the fitted plan's size. It leaves space to draw beside the plan. */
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

/** The region that is fitted into view. It stays fixed while it contains `points`, so the plan does not jump on every edit. */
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
