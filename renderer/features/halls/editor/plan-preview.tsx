import { useCallback, useMemo } from 'react'
import type { HallPlan } from '#shared/halls/plan'
import { type Size, wholeVenue } from '../../../seat-map/camera'
import { mapActs } from '../../../seat-map/map-acts'
import { mapWords } from '../../../seat-map/map-words'
import { useGestures } from '../../../seat-map/use-gestures'
import { useMap } from '../../../seat-map/use-map'
import { ZoomButtons } from '../../../seat-map/zoom-buttons'
import { editorText } from '../../../ui/text/later'
import { zoneDrawing } from './map/drawing'
import { drawnPlanOf } from './map/drawn-plan'
import { Legend } from './map/legend'
import { useHover } from './map/use-hover'
import { ProblemLine, usePlanCheck } from './problem-line'

/** A read-only view of a plan as the editor draws it, with the problem line below. Fills its container. */
export function PlanPreview(props: {
  plan: HallPlan
  licensedCapacity: number | undefined
  unread?: string | undefined
}) {
  const drawn = useMemo(() => drawnPlanOf(props.plan), [props.plan])
  const drawing = useMemo(() => zoneDrawing(drawn), [drawn])
  const { plan, grid } = drawn
  const layOut = useCallback((size: Size) => ({ camera: wholeVenue(plan, size) }), [plan])
  const { boxRef, view, size, outlines } = useMap({ plan, words: mapWords, grid, drawing, layOut })
  const hover = useHover(drawn, view, size)
  const check = usePlanCheck(props.plan, props.licensedCapacity)
  useGestures(boxRef, view, {})
  return (
    <div className="flex size-full min-h-48 min-w-0 grow flex-col bg-surface">
      <div className="relative mt-2 min-h-0 grow overflow-hidden">
        <div
          ref={boxRef}
          role="img"
          aria-label={editorText.plan}
          {...hover.handlers}
          className="absolute inset-0 touch-none overflow-hidden"
        />
        {hover.tip}
        {view && (
          <ZoomButtons acts={mapActs({ plan, outlines, view, size, cursor: -1 })} isHome={view.isHome} />
        )}
      </div>
      <Legend plan={props.plan} />
      <ProblemLine {...check} unread={props.unread} />
    </div>
  )
}
