import { type ReactNode, useLayoutEffect, useRef } from 'react'
import type { MapViewport } from '../../../../seat-map/map-view'
import { classes } from '../../../../ui/classes'

/** A layer drawn in plan units that follows the camera. Its line widths do not scale. */
export function PlanLayer({
  view,
  className,
  children,
}: {
  view: MapViewport
  className?: string
  children: ReactNode
}) {
  const ref = useRef<SVGGElement>(null)
  useLayoutEffect(() => {
    const follow = () => {
      const { scale, left, top } = view.camera
      ref.current?.setAttribute('transform', `scale(${scale}) translate(${-left} ${-top})`)
    }
    follow()
    return view.onMove(follow)
  }, [view])
  return (
    <svg
      aria-hidden="true"
      className={classes(
        'pointer-events-none absolute inset-0 size-full overflow-visible **:[vector-effect:non-scaling-stroke]',
        className,
      )}
    >
      <g ref={ref}>{children}</g>
    </svg>
  )
}
