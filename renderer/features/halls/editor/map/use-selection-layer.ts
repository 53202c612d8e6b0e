import { useCallback, useMemo, useRef } from 'react'
import type { Size } from '../../../../seat-map/camera'
import type { MapViewport } from '../../../../seat-map/map-view'
import type { SeatMapModel } from '../../../../seat-map/scene'
import { usePainter } from '../../../../seat-map/use-map'
import type { Editor } from '../use-editor'
import type { DragMap } from './drags'
import { zoneDrawing } from './drawing'

/**
 * Paints the selected seats on a separate canvas. A drag only offsets that canvas, so moving thousands of seats is as
 * fast as moving one.
 */
export function useSelectionLayer(
  { drawn, seats }: Editor,
  picture: SeatMapModel | undefined,
  view: MapViewport | undefined,
  size: Size,
) {
  const layerRef = useRef<HTMLDivElement>(null)
  const isDropped = useRef(false)
  const selected = useMemo(() => {
    const plan = { ...drawn.plan, stages: [], fixtures: [], standing: [] }
    return (
      picture && {
        ...picture,
        plan,
        labels: [],
        outlines: [],
        drawing: zoneDrawing(drawn, drawn.flagsOf(seats)),
      }
    )
  }, [drawn, seats, picture])
  const settle = useCallback(() => {
    if (isDropped.current) layerRef.current?.style.removeProperty('translate')
    isDropped.current = false
    layerRef.current?.removeAttribute('data-dropped')
  }, [])
  usePainter(layerRef, view, selected, size, settle)

  const shift: DragMap['shift'] = ({ x, y }, state) => {
    const scale = view?.camera.scale ?? 0
    layerRef.current?.style.setProperty('translate', `${x * scale}px ${y * scale}px`)
    layerRef.current?.toggleAttribute('data-dropped', state === 'dropped')
    isDropped.current = state === 'dropped'
  }
  return { layerRef, shift }
}
