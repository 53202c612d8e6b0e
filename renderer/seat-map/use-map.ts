import {
  type RefObject,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  useSyncExternalStore,
} from 'react'
import type { SeatPlan } from '../seat-plan/plan'
import type { Camera, Size } from './camera'
import type { GridIndex } from './grid-index'
import { labelsOf } from './labels'
import { createMapView, type MapViewport } from './map-view'
import { outlinesOf, type SectionOutline } from './outlines'
import { createMapPainter, type MapPainter } from './painter'
import { type Palette, readPalette } from './palette'
import type { SeatDrawing, SeatMapModel } from './scene'
import { type MapWords, roomyPitch } from './section-names'

export interface MapOptions<Layout extends MapLayout> {
  plan: SeatPlan
  grid: GridIndex
  drawing: SeatDrawing
  words: MapWords
  /** Fits the whole plan into the available size. Passing a different function recomputes the layout. */
  layOut: (size: Size) => Layout
}

/** The camera that shows the whole plan, and anything else that depends on the available size. */
export interface MapLayout {
  camera: Camera
  /** How far the map can be zoomed out and panned, if that is further than `camera`. */
  widest?: Camera
}

export interface SeatMapCanvas<Layout extends MapLayout> {
  boxRef: RefObject<HTMLDivElement | null>
  /** The overlay for elements that are positioned on the plan. Between renders, it moves with the camera. */
  overRef: RefObject<HTMLDivElement | null>
  /** Undefined until the map's size is known. */
  view: MapViewport | undefined
  /** The camera's position when it last stopped moving. */
  camera: Camera | undefined
  layout: Layout | undefined
  size: Size
  outlines: readonly SectionOutline[]
  /** The picture being drawn; undefined until the palette is loaded. */
  picture: SeatMapModel | undefined
}

/** Draws a seating plan into `boxRef`, and redraws it when the size, theme, seats or camera change. */
export function useMap<Layout extends MapLayout>(options: MapOptions<Layout>): SeatMapCanvas<Layout> {
  const { plan, grid, drawing, words, layOut } = options
  const boxRef = useRef<HTMLDivElement>(null)
  const overRef = useRef<HTMLDivElement>(null)
  const size = useSize(boxRef)
  const palette = usePalette(boxRef)
  const outlines = useMemo(() => outlinesOf(plan), [plan])
  const layout = useMemo(() => (size.width > 0 ? layOut(size) : undefined), [layOut, size])
  const homePitch = Math.min(roomyPitch, Math.floor(plan.pitch * (layout?.camera.scale ?? 0)))
  const isLaidOut = layout !== undefined
  const labels = useMemo(
    () => (isLaidOut ? labelsOf(plan, grid, words, homePitch) : []),
    [isLaidOut, plan, grid, words, homePitch],
  )
  const view = useView(plan, layout, size)
  const camera = useSyncExternalStore(view?.onSettle ?? never, () => view?.settled)

  const picture = useMemo(
    () => palette && { plan, grid, labels, outlines, palette, drawing, words },
    [plan, grid, labels, outlines, palette, drawing, words],
  )

  usePainter(boxRef, view, picture, size)
  useEffect(() => view?.onMove(() => moveOver(overRef.current, view)), [view])
  useLayoutEffect(() => {
    if (view && camera) moveOver(overRef.current, view)
  }, [view, camera])

  return { boxRef, overRef, view, camera, layout, size, outlines, picture }
}

/** Paints `picture` into `boxRef` using `view`. @param onPainted called when a picture is shown; must be stable */
export function usePainter(
  boxRef: RefObject<HTMLElement | null>,
  view: MapViewport | undefined,
  picture: SeatMapModel | undefined,
  size: Size,
  onPainted?: () => void,
): void {
  const painterRef = useRef<MapPainter>(undefined)
  useEffect(() => {
    if (!boxRef.current) return
    const painter = createMapPainter(boxRef.current, onPainted)
    painterRef.current = painter
    return () => painter.close()
  }, [boxRef, onPainted])
  useEffect(() => {
    if (!view) return
    const follow = () => painterRef.current?.move(view.camera)
    follow()
    return view.onMove(follow)
  }, [view])
  useEffect(() => {
    if (view && picture) painterRef.current?.show(picture, size)
  }, [view, picture, size])
  const changes = picture?.drawing.changes
  useEffect(() => changes?.onChange(() => painterRef.current?.refresh()), [changes])
}

const never = () => () => {}

/** The view of a seating plan; undefined until the map's size is known. */
function useView(plan: SeatPlan, layout: MapLayout | undefined, size: Size): MapViewport | undefined {
  const { camera: home, widest } = layout ?? {}
  const [view, setView] = useState<MapViewport>()
  useLayoutEffect(() => {
    if (!home) return
    if (view) view.frame({ plan, home, widest, size })
    else setView(createMapView({ plan, home, widest, size }))
  }, [view, plan, home, widest, size])
  return view
}

function moveOver(over: HTMLElement | null, { camera, settled }: MapViewport) {
  if (!over) return
  const x = (settled.left - camera.left) * camera.scale
  const y = (settled.top - camera.top) * camera.scale
  over.style.transform = `translate(${x}px, ${y}px) scale(${camera.scale / settled.scale})`
}

function useSize(ref: RefObject<HTMLElement | null>): Size {
  const [size, setSize] = useState<Size>({ width: 0, height: 0 })
  useEffect(() => {
    const element = ref.current
    if (!element) return
    const observer = new ResizeObserver(() =>
      setSize({ width: element.clientWidth, height: element.clientHeight }),
    )
    observer.observe(element)
    return () => observer.disconnect()
  }, [ref])
  return size
}

/** The map's colours. They are read again when the theme changes or the font loads, which triggers a redraw. */
function usePalette(ref: RefObject<HTMLElement | null>): Palette | undefined {
  const [palette, setPalette] = useState<Palette>()
  useEffect(() => {
    const read = () => {
      if (ref.current) setPalette(readPalette(ref.current))
    }
    read()
    const theme = new MutationObserver(read)
    theme.observe(document.documentElement, { attributeFilter: ['data-theme'] })
    void document.fonts.ready.then(read)
    return () => theme.disconnect()
  }, [ref])
  return palette
}
