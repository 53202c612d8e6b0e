import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { BrowserWindow, type Rectangle, screen } from 'electron'
import { z } from 'zod'
import type { Log } from '../../platform/logging/log'

const place = z.looseObject({
  v: z.literal(1),
  x: z.number().int(),
  y: z.number().int(),
  width: z.number().int().positive(),
  height: z.number().int().positive(),
  maximized: z.boolean(),
})

/** A window's position and size when it was closed, in device-independent pixels. */
export type WindowPlace = z.infer<typeof place>

const USUAL = { width: 1440, height: 900 }
const STEP = 32
/** The counter does not fit in a smaller window. */
export const SMALLEST = { width: 960, height: 600 }

const pathIn = (dataDir: string) => join(dataDir, 'window.json')

/** Positions the next window near an open window, or where the last window was. Centres it if that would be off screen. */
export function nextPlace(dataDir: string): { bounds: Partial<Rectangle>; maximized: boolean } {
  const last = besideOpenWindow() ?? lastPlace(dataDir)
  if (!last) return { bounds: clipped(USUAL), maximized: false }
  const { x, y, width, height, maximized } = last
  const size = clipped({ width, height })
  return { bounds: isSeen({ x, y, ...size }) ? { x, y, ...size } : size, maximized }
}

/** Saves a window's position and size when it closes. */
export function rememberPlace(window: BrowserWindow, dataDir: string, log: Log): void {
  const save = () => {
    if (window.isDestroyed()) return
    const value: WindowPlace = { v: 1, ...window.getNormalBounds(), maximized: window.isMaximized() }
    try {
      writeFileSync(pathIn(dataDir), JSON.stringify(value))
    } catch (error) {
      log.warn({ 'event.action': 'window-place-lost', err: error }, 'could not save the window position')
    }
  }
  window.on('close', save)
  // If a page closes itself, for example after the quit prompt, only this event fires. Electron's types omit the event.
  window.webContents.on('close' as 'destroyed', save)
}

/** Offsets a new window so that the title bar and one edge of the window below stay visible. */
function besideOpenWindow(): (Rectangle & { maximized: boolean }) | undefined {
  const below = BrowserWindow.getFocusedWindow()?.getNormalBounds()
  if (!below) return undefined
  const { x, y, width, height } = below
  return { x: x + STEP, y: y + STEP, width: width - STEP, height: height - STEP, maximized: false }
}

/** A missing or invalid file is harmless: the window then opens in the middle of the screen. */
function lastPlace(dataDir: string): WindowPlace | undefined {
  try {
    return place.parse(JSON.parse(readFileSync(pathIn(dataDir), 'utf8')))
  } catch {
    return undefined
  }
}

/** Limits a size to the screen, but never below `SMALLEST`. */
function clipped(size: { width: number; height: number }): { width: number; height: number } {
  const { workAreaSize } = screen.getPrimaryDisplay()
  return {
    width: Math.max(SMALLEST.width, Math.min(size.width, workAreaSize.width)),
    height: Math.max(SMALLEST.height, Math.min(size.height, workAreaSize.height)),
  }
}

/** Whether the user could reach the title bar of a window at this position. A screen may have been unplugged. */
function isSeen({ x, y, width }: Rectangle): boolean {
  const { workArea } = screen.getDisplayNearestPoint({ x: x + Math.round(width / 2), y })
  return (
    x + width / 2 >= workArea.x &&
    x + width / 2 <= workArea.x + workArea.width &&
    y >= workArea.y &&
    y <= workArea.y + workArea.height - 40
  )
}
