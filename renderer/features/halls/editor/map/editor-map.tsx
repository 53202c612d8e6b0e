import {
  type MouseEvent,
  type PointerEvent,
  type ReactNode,
  useEffect,
  useEffectEvent,
  useImperativeHandle,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { flushSync } from 'react-dom'
import { sizeOf } from '#shared/halls/edits/arrange'
import { type BoundingBox, boxAround, cornersOf, type Point, pointsOf } from '#shared/halls/edits/geometry'
import { between, boxOf, nothing, pictureId, toggled } from '#shared/halls/edits/selection'
import { mapActs } from '../../../../seat-map/map-acts'
import type { MapViewport } from '../../../../seat-map/map-view'
import { mapWords } from '../../../../seat-map/map-words'
import { SeatOptions, seatOptionId } from '../../../../seat-map/seat-options'
import { useGestures } from '../../../../seat-map/use-gestures'
import { useMap } from '../../../../seat-map/use-map'
import { ZoomButtons } from '../../../../seat-map/zoom-buttons'
import { rowOf } from '../../../../seat-plan/plan'
import { classes } from '../../../../ui/classes'
import { editorText } from '../../../../ui/text/later'
import { place } from '../tools/placing'
import { sketchOf } from '../tools/tools'
import type { Editor, MapHandle } from '../use-editor'
import { dragFrom } from './drags'
import { zoneDrawing } from './drawing'
import { BoxOutline, Handle, Outline, SketchOutline } from './outlines'
import { type MapSelection, pick } from './picking'
import { wordsOf } from './seat-words'
import { bringIntoSight } from './sight'
import { pointUnder, useHover } from './use-hover'
import { usePictureBox } from './use-picture-box'
import { useRoom } from './use-room'
import { useSelectionLayer } from './use-selection-layer'

const corners = (box: BoundingBox | undefined): Point[] => (box ? pointsOf(cornersOf(box)) : [])

/** Draws the plan with its selection, its background image and the current tool's preview. */
export function EditorMap({ editor, latest }: { editor: Editor; latest: () => Editor }) {
  const { plan: hall, drawn, placing, options, selection, seats, shapes } = editor
  const { plan, grid } = drawn
  const drawing = useMemo(() => zoneDrawing(drawn), [drawn])
  const sketch = useMemo(() => placing && sketchOf(hall, placing, options), [hall, placing, options])
  const pictureBox = usePictureBox(hall.picture)
  const sketched =
    sketch && placing?.isByKey ? boxAround([...sketch.outline, ...sketch.rows.flat()]) : undefined
  const room = useRoom([plan.bounds, pictureBox, sketched].flatMap(corners))
  const { boxRef, overRef, view, camera, size, outlines, picture } = useMap({
    plan,
    words: mapWords,
    grid,
    drawing,
    layOut: room.layOut,
  })
  const { layerRef, shift } = useSelectionLayer(editor, picture, view, size)
  const hover = useHover(drawn, view, size)
  const [frame, showFrame] = useState<BoundingBox>()
  const cursor = editor.cursor && drawn.indexOf(editor.cursor.seatId)
  const selectedPicture = selection.shapes.has(pictureId) ? pictureBox : undefined
  const isOneShape = seats.length === 0 && shapes.length === 1
  const resizable =
    editor.isReadOnly || placing ? undefined : isOneShape ? boxOf(hall, selection) : selectedPicture

  const zoom = view && mapActs({ plan, outlines, view, size, cursor: seats.length > 0 ? (cursor ?? -1) : -1 })
  const handle: MapHandle = {
    zoomIn: () => zoom?.zoomIn(),
    zoomOut: () => zoom?.zoomOut(),
    showAll() {
      flushSync(room.fit)
      zoom?.showAll()
    },
    focus: () => boxRef.current?.focus({ preventScroll: true }),
    reveal: shown => view && bringIntoSight(view, size, boxOf(hall, shown)),
  }
  useImperativeHandle(editor.mapRef, () => handle)
  useEffect(() => boxRef.current?.focus(), [boxRef])
  const showSketch = useEffectEvent(() => view && sketched && bringIntoSight(view, size, sketched))
  useEffect(() => {
    if (placing?.isByKey) showSketch()
  }, [placing])

  const pickAt = (at: Point, clicks?: number) => view && pick(drawn, picture?.labels ?? [], view, at, clicks)
  useGestures(boxRef, view, {
    dragFrom: (start, event) =>
      view && dragFrom({ editor: latest, view, pick: pickAt, resizable, showFrame, shift }, start, event),
  })

  function onClick(event: MouseEvent) {
    if (!view) return
    const at = pointUnder(view, event)
    if (!placing) selectPicked(editor, pickAt(at, event.detail), event)
    else if (event.detail < 2) place(editor, { tool: placing.tool, at })
  }

  function onPointerMove(event: PointerEvent) {
    if (!placing) hover.handlers.onPointerMove(event)
    else if (view && event.buttons === 0)
      editor.setPlacing({ tool: placing.tool, at: pointUnder(view, event) })
  }

  return (
    <div className="relative isolate min-h-0 min-w-0 overflow-hidden bg-surface">
      {view && hall.picture && pictureBox && (
        <PlanLayer view={view} className="opacity-45">
          <image href={hall.picture.dataUrl} x={pictureBox.left} y={pictureBox.top} {...sizeOf(pictureBox)} />
        </PlanLayer>
      )}
      <div
        ref={boxRef}
        role="listbox"
        tabIndex={0}
        aria-multiselectable
        aria-label={editorText.plan}
        aria-activedescendant={cursor === undefined ? undefined : seatOptionId(cursor)}
        {...hover.handlers}
        {...{ onClick, onPointerMove }}
        className={classes(
          'absolute inset-0 touch-none select-none overflow-hidden outline-accent-line -outline-offset-2',
          seats.length > 0 && !placing && '[&>canvas]:opacity-60',
          placing && 'cursor-crosshair',
        )}
      >
        <div ref={layerRef} className="group pointer-events-none absolute inset-0">
          {view && (
            <PlanLayer view={view} className="group-data-dropped:hidden">
              {shapes.map(({ id, points }) => (
                <Outline key={id} points={pointsOf(points)} />
              ))}
              {selectedPicture && <BoxOutline box={selectedPicture} />}
              {resizable && <Handle box={resizable} />}
            </PlanLayer>
          )}
        </div>
        <div ref={overRef} className="pointer-events-none absolute inset-0 origin-top-left">
          {camera && cursor !== undefined && (
            <SeatOptions
              {...{ plan, camera }}
              row={rowOf(plan, cursor)}
              cursor={isApart(editor) ? cursor : undefined}
              describe={index => wordsOf(hall, drawn.seatAt(index))}
              standing={index => ({
                isTaken: selection.seats.has(drawn.seatAt(index)?.seat.seatId ?? ''),
                isOff: false,
              })}
            />
          )}
        </div>
        {view && (
          <PlanLayer view={view}>
            {sketch && <SketchOutline sketch={sketch} />}
            {frame && <BoxOutline box={frame} />}
          </PlanLayer>
        )}
      </div>
      {!placing && hover.tip}
      <ZoomButtons acts={handle} isHome={false} />
    </div>
  )
}

/** Whether the cursor is outside the selection and needs its own marker. */
const isApart = ({ cursor, seats, selection }: Editor) =>
  seats.length > 0 && !selection.seats.has(cursor?.seatId ?? '')

/** A click selects, Ctrl+click toggles, and Shift+click selects a range. */
function selectPicked(
  { drawn, cursor, selection, seats, select }: Editor,
  picked: MapSelection | undefined,
  event: MouseEvent,
) {
  const adds = event.shiftKey || event.ctrlKey || event.metaKey
  if (!picked) return adds ? undefined : select(nothing)
  const { seat } = picked
  const anchor = event.shiftKey && seats.length > 0 && cursor ? drawn.seatWith(cursor.anchor) : undefined
  if (seat && anchor?.section === seat.section)
    select(between(anchor, seat), { seatId: seat.seat.seatId, anchor: anchor.seat.seatId })
  else
    select(
      adds ? toggled(selection, picked.selection) : picked.selection,
      seat && { seatId: seat.seat.seatId, anchor: seat.seat.seatId },
    )
}

/** A layer drawn in plan units that follows the camera. Its line widths do not scale. */
function PlanLayer({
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
