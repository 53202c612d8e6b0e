import { useLayoutEffect, useRef } from 'react'
import type { SeatPlan } from '../seat-plan/plan'
import { wholeVenue } from './camera'
import type { GridIndex } from './grid-index'
import { labelsOf } from './labels'
import { outlinesOf } from './outlines'
import { paintPicture } from './paint'
import { readPalette } from './palette'
import type { SeatDrawing } from './scene'

/** The size in CSS pixels. The map is drawn at three times this resolution for printing. */
const size = { width: 960, height: 560 }
const fineness = 3

/** The whole seating plan at full page width. Drawn synchronously, because the browser prints without waiting for a frame. */
export function PaperMap({ plan, grid, drawing }: { plan: SeatPlan; grid: GridIndex; drawing: SeatDrawing }) {
  const ref = useRef<HTMLCanvasElement>(null)
  useLayoutEffect(() => {
    const ctx = ref.current?.getContext('2d')
    if (!ctx) return
    const camera = wholeVenue(plan, size)
    const labels = labelsOf(plan, grid, plan.pitch * camera.scale)
    const picture = { plan, grid, drawing, labels, outlines: outlinesOf(plan) }
    const scene = { ...picture, palette: readPalette(ctx.canvas), camera }
    ctx.setTransform(fineness, 0, 0, fineness, 0, 0)
    ctx.clearRect(0, 0, size.width, size.height)
    for (const _ of paintPicture(ctx, scene, size));
  }, [plan, grid, drawing])
  return (
    <canvas
      ref={ref}
      aria-hidden
      width={size.width * fineness}
      height={size.height * fineness}
      className="hidden w-full print:block"
    />
  )
}
