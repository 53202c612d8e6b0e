import type { CSSProperties } from 'react'
import type { SeatPlan } from '../seat-plan/plan'
import { type Camera, type Size, toScreen } from './camera'
import type { SeatWords } from './seat-words'

/** A seat on a map of this size. */
interface SeatInView {
  plan: SeatPlan
  camera: Camera
  size: Size
  index: number
}

/** Positions a box above a seat, or below it if there is less than `height` pixels of room, but always inside the map. */
export function besideSeat({ plan, camera, size, index }: SeatInView, height: number): CSSProperties {
  const { x, y } = toScreen(camera, plan.x[index] ?? 0, plan.y[index] ?? 0)
  const gap = plan.pitch * camera.scale * 0.5 + 8
  const top = y < Math.min(height, size.height / 2) ? `${y + gap}px` : `${y - gap}px - 100%`
  const within = (at: string, length: number) => `round(clamp(4px, ${at}, ${length - 4}px - 100%), 1px)`
  const translate = `${within(`${x}px - 50%`, size.width)} ${within(top, size.height)}`
  return { position: 'absolute', top: 0, left: 0, translate }
}

/** The tooltip of the hovered seat. Screen readers get the same text from the seat's option. */
export function SeatTip({ words, ...seat }: SeatInView & { words: SeatWords }) {
  return (
    <div
      aria-hidden
      className="pointer-events-none z-1 whitespace-nowrap rounded-control bg-surface px-2.5 py-1.5 text-ink-soft text-meta shadow-floating"
      style={besideSeat(seat, 80)}
    >
      <strong className="block font-semibold text-ink">{words.title}</strong>
      <StateWords words={words} />
      {words.note && <span className="block">{words.note}</span>}
    </div>
  )
}

function StateWords({ words: { state, till } }: { words: SeatWords }) {
  if (!till) return <span className="block">{state}</span>
  const [before, after] = state.split(till)
  return (
    <span className="block">
      {before}
      <strong className="font-semibold text-warn">{till}</strong>
      {after}
    </span>
  )
}
