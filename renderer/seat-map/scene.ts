import type { SeatPlan } from '../seat-plan/plan'
import type { Camera, Size } from './camera'
import type { GridIndex } from './grid-index'
import type { SectionOutline } from './outlines'
import type { Palette } from './palette'
import type { MapWords, PlanLabel } from './section-names'

export type CanvasContext = CanvasRenderingContext2D

/** Reports which seats have changed in appearance. */
export interface SeatChanges {
  /** Returns the seats that have changed since the last call. */
  takeChanged(): number[]
  /** Calls `listener` after every change. @returns a function that unsubscribes */
  onChange(listener: () => void): () => void
}

/** How seats are drawn. The counter shows their occupancy; a report shows when they were sold. */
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

/** Everything needed to draw the seating plan, except the camera. */
export interface SeatMapModel {
  plan: SeatPlan
  grid: GridIndex
  labels: readonly PlanLabel[]
  outlines: readonly SectionOutline[]
  palette: Palette
  drawing: SeatDrawing
  words: MapWords
}

/** A picture with its camera. */
export interface Scene extends SeatMapModel {
  camera: Camera
}

/** The distance between the centres of adjacent seats, in CSS pixels. */
export function pitchOf({ plan, camera }: Pick<Scene, 'plan' | 'camera'>): number {
  return plan.pitch * camera.scale
}

/** A label's font size: half the pitch, clamped between `leastPx` and 1.6 times `leastPx`. */
export function wordPx(scene: Pick<Scene, 'plan' | 'camera'>, leastPx: number): number {
  return Math.round(Math.min(leastPx * 1.6, Math.max(leastPx, pitchOf(scene) * 0.5)))
}

/**
 * Pitch thresholds, in CSS pixels. Below the first, sections replace seats. Below the second, seats lose their detail.
 * Below the third, seats cannot be clicked.
 */
const sectionsBelowPx = 4
const plainBelowPx = 6
const clickableFromPx = 7
/** A finger needs larger seats. Below this pitch, a tap zooms in until seats are finger-sized. */
const touchableFromPx = 32

/** The function that draws sections, if seats are too small to tell apart. */
export function sectionsInstead(scene: Scene): SeatDrawing['drawSections'] {
  return pitchOf(scene) < sectionsBelowPx ? scene.drawing.drawSections : undefined
}

/** Whether seats are too small for rotation, corners, outlines and marks to be visible. */
export function isPlain(scene: Pick<Scene, 'plan' | 'camera'>): boolean {
  return pitchOf(scene) < plainBelowPx
}

/** Whether seats are large enough to click. If not, a click zooms in. */
export function meansSeats(scene: Pick<Scene, 'plan' | 'camera'>, isTouch: boolean): boolean {
  return pitchOf(scene) >= (isTouch ? touchableFromPx : clickableFromPx)
}
