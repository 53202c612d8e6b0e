import type { SeatPlan } from '../seat-plan/plan'
import type { Camera, Size } from './camera'
import type { GridIndex } from './grid-index'
import type { SectionOutline } from './outlines'
import type { Palette } from './palette'
import type { PlanLabel } from './section-names'

export type CanvasContext = CanvasRenderingContext2D

/** Reports which seats have changed their look. */
export interface SeatChanges {
  /** Those that changed since this was last called. */
  takeChanged(): number[]
  /** Calls `listener` after every change. @returns a function that unsubscribes */
  onChange(listener: () => void): () => void
}

/** How seats are drawn. The counter shows who has them; a report shows when they were sold. */
export interface SeatDrawing {
  /** Seats of one group look alike and are drawn together. Later groups are drawn on top. */
  groupCount: number
  /** @returns a function that gives a seat's current group */
  grouping(): (index: number) => number
  draw(ctx: CanvasContext, scene: Scene, group: number, seats: readonly number[]): void
  /** Draws sections when seats are too small to tell apart. If absent, seats are drawn at any size. */
  drawSections?(ctx: CanvasContext, scene: Scene, size: Size): Generator<void, void>
  /** Absent if the seats never change. */
  changes?: SeatChanges
}

/** Everything needed to draw the venue, except the camera. */
export interface SeatMapModel {
  plan: SeatPlan
  grid: GridIndex
  labels: readonly PlanLabel[]
  outlines: readonly SectionOutline[]
  palette: Palette
  drawing: SeatDrawing
}

/** A picture with its camera. */
export interface Scene extends SeatMapModel {
  camera: Camera
}

/** From one seat's middle to the next one's, in CSS pixels. */
export function pitchOf({ plan, camera }: Pick<Scene, 'plan' | 'camera'>): number {
  return plan.pitch * camera.scale
}

/** A label's font size: half the pitch, but between `leastPx` and 1.6 times that. */
export function wordPx(scene: Pick<Scene, 'plan' | 'camera'>, leastPx: number): number {
  return Math.round(Math.min(leastPx * 1.6, Math.max(leastPx, pitchOf(scene) * 0.5)))
}

/** Pitch thresholds in CSS pixels. Below them, sections replace seats, seats are plain, and clicks hit no seat. */
const sectionsBelowPx = 4
const plainBelowPx = 6
const clickableFromPx = 7
/** A finger needs larger seats. Below this pitch, a tap zooms in until seats are finger-sized. */
const touchableFromPx = 32

/** The function that draws sections, if seats are too small to tell apart. */
export function sectionsInstead(scene: Scene): SeatDrawing['drawSections'] {
  return pitchOf(scene) < sectionsBelowPx ? scene.drawing.drawSections : undefined
}

/** Whether seats are so small that turns, corners, lines and marks could not be seen. */
export function isPlain(scene: Pick<Scene, 'plan' | 'camera'>): boolean {
  return pitchOf(scene) < plainBelowPx
}

/** Whether seats are large enough to click. If not, a click zooms in. */
export function meansSeats(scene: Pick<Scene, 'plan' | 'camera'>, isTouch: boolean): boolean {
  return pitchOf(scene) >= (isTouch ? touchableFromPx : clickableFromPx)
}
