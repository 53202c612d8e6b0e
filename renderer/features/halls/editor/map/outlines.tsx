import { type BoundingBox, cornersOf, type Point, pointsOf } from '#shared/halls/edits/geometry'
import type { Sketch } from '../tools/tools'

const pathOf = (points: readonly Point[]) =>
  `M${points.map(({ x, y }) => `${x} ${y}`).join('L')}${points.length > 2 ? 'Z' : 'h0'}`

/** A selected shape, or one that is being drawn. */
export function Outline({ points }: { points: readonly Point[] }) {
  if (points.length === 0) return null
  return (
    <path
      d={pathOf(points)}
      strokeWidth={points.length > 2 ? 2 : 6}
      strokeLinecap="round"
      strokeLinejoin="round"
      className="fill-accent-fill/10 stroke-accent-fill"
    />
  )
}

export const BoxOutline = ({ box }: { box: BoundingBox }) => <Outline points={pointsOf(cornersOf(box))} />

/** The handle at a box's bottom right corner. It is drawn as a zero-length line, so that its on-screen size is constant. */
export function Handle({ box }: { box: BoundingBox }) {
  const d = pathOf([{ x: box.right, y: box.bottom }])
  return (
    <g strokeLinecap="square" className="cursor-nwse-resize">
      <path d={d} strokeWidth={12} className="stroke-accent-fill" />
      <path d={d} strokeWidth={8} className="stroke-surface" />
    </g>
  )
}

/** Half of a seat's width. */
const half = 0.38

/** A preview of the current tool's result. */
export function SketchOutline({ sketch: { rows, outline } }: { sketch: Sketch }) {
  const seats = rows
    .flat()
    .map(
      ({ x, y }) =>
        `M${x - half} ${y}a${half} ${half} 0 1 0 ${2 * half} 0a${half} ${half} 0 1 0 ${-2 * half} 0`,
    )
  return (
    <>
      <Outline points={outline} />
      <path d={seats.join('')} className="fill-accent-fill/30 stroke-accent-fill" />
    </>
  )
}
