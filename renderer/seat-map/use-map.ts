import {
  type RefObject,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  useSyncExternalStore,
} from 'react'
import type { Plan } from '../seat-plan/plan'
import type { Camera, Size } from './camera'
import type { GridIndex } from './grid-index'
import { labelsOf } from './labels'
import { createMapView, type MapView } from './map-view'
import { outlinesOf, type SectionOutline } from './outlines'
import { createMapPainter, type MapPainter } from './painter'
import { type Palette, readPalette } from './palette'
import type { SeatDrawing } from './scene'

export interface MapOptions<Layout extends MapLayout> {
  plan: Plan
  grid: GridIndex
  drawing: SeatDrawing
  /** Fits the whole house into the available size. Passing a different function recomputes the layout. */
  layOut: (size: Size) => Layout
}

/** The camera for the whole house, and anything else that depends on the available size. */
export interface MapLayout {
  camera: Camera
}

export interface SeatMapCanvas<Layout extends MapLayout> {
  boxRef: RefObject<HTMLDivElement | null>
  /** The overlay for elements positioned on the plan. It moves with the camera until it is rendered again. */
  overRef: RefObject<HTMLDivElement | null>
  /** Undefined until the room for the map is known. */
  view: MapView | undefined
  /** Where the camera came to rest. */
  camera: Camera | undefined
  layout: Layout | undefined
  size: Size
  outlines: readonly SectionOutline[]
}

/** Draws a house into `boxRef`, and follows its size, the theme, its seats and the camera. */
export function useMap<Layout extends MapLayout>(options: MapOptions<Layout>): SeatMapCanvas<Layout> {
  const { plan, grid, drawing, layOut } = options
  const boxRef = useRef<HTMLDivElement>(null)
  const overRef = useRef<HTMLDivElement>(null)
  const painterRef = useRef<MapPainter>(undefined)
  const size = useSize(boxRef)
  const palette = usePalette(boxRef)
  const labels = useMemo(() => labelsOf(plan, grid), [plan, grid])
  const outlines = useMemo(() => outlinesOf(plan), [plan])
  const layout = useMemo(() => (size.width > 0 ? layOut(size) : undefined), [layOut, size])
  const view = useView(plan, layout?.camera, size)
  const camera = useSyncExternalStore(view?.onSettle ?? never, () => view?.settled)

  useEffect(() => {
    if (!boxRef.current) return
    const painter = createMapPainter(boxRef.current)
    painterRef.current = painter
    return () => painter.close()
  }, [])
  useEffect(() => {
    if (!view) return
    const follow = () => {
      painterRef.current?.move(view.camera)
      moveOver(overRef.current, view)
    }
    follow()
    return view.onMove(follow)
  }, [view])
  useLayoutEffect(() => {
    if (view && camera) moveOver(overRef.current, view)
  }, [view, camera])
  useEffect(() => {
    if (view && palette) painterRef.current?.show({ plan, grid, labels, outlines, palette, drawing }, size)
  }, [view, plan, grid, labels, outlines, palette, drawing, size])
  const { changes } = drawing
  useEffect(() => changes?.onChange(() => painterRef.current?.refresh()), [changes])

  return { boxRef, overRef, view, camera, layout, size, outlines }
}

const never = () => () => {}

/** The view of a house; undefined until the map's size is known. */
function useView(plan: Plan, home: Camera | undefined, size: Size): MapView | undefined {
  const [view, setView] = useState<MapView>()
  useLayoutEffect(() => {
    if (!home) return
    if (view) view.frame({ plan, home, size })
    else setView(createMapView({ plan, home, size }))
  }, [view, plan, home, size])
  return view
}

function moveOver(over: HTMLElement | null, { camera, settled }: MapView) {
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

/** The colours of the map; read again, and with that drawn again, when the theme changes or the font arrives. */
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
