import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from '@playwright/test'

export const usualViewport = { width: 1280, height: 720 }

/** A window's size and input device. */
export interface TillWindowOptions {
  viewport?: { width: number; height: number }
  /** Browser host only: emulates a touch screen. */
  hasTouch?: boolean
}

/** One terminal with its windows, whichever host it runs in. */
export interface TillDriver {
  readonly dataDir: string
  readonly endpoints: string[]
  readonly pid: number
  openWindow(options?: TillWindowOptions): Promise<Page>
  /** Closes its windows, and forgets what they have stored. The till goes on. */
  closeWindows(): Promise<void>
  /** Ends it as its user would. */
  stop(): Promise<void>
  /** Kills its process, as a power cut would; its embedded cluster ends with it. */
  kill(): Promise<void>
}

export interface TillDriverOptions {
  /** Without endpoints, the till starts its own cluster. */
  endpoints?: string[]
  demo?: boolean
  /** Its pages are the kiosk. */
  isWindow?: boolean
  /** The data folder of an earlier till, to restart that till. */
  dataDir?: string
  nodes?: 1 | 3 | 5
  /** If the nodes do not start, the till asks a person in a window what to do. */
  isAttended?: boolean
  /** The till's wall clock starts at this instant, and its windows' clocks are fixed at it. */
  now?: string
  /** Added to the clocks of the till and its windows, unless `now` is given. */
  clockShiftMs?: number
  /** Desktop only: closing the last window does what it does for a user. */
  endsWithLastWindow?: boolean
  /** Added to the till's environment. */
  env?: Record<string, string>
  /** The browser host's built script, to start a different build. */
  hostScript?: string | undefined
}

/** The flags that a till of these options is started with. */
export function flagsOf(dataDir: string, { endpoints, demo, isWindow, nodes }: TillDriverOptions): string[] {
  return [
    ...['--data-dir', dataDir],
    ...(endpoints ? ['--endpoints', endpoints.join(',')] : []),
    ...(demo ? ['--demo'] : []),
    ...(isWindow ? ['--window'] : []),
    ...(nodes ? ['--nodes', String(nodes)] : []),
  ]
}

/** A data folder, and how to remove it. */
export interface DataDir {
  dataDir: string
  remove(): Promise<void>
}

/** An empty data folder. */
export async function temporaryDataDir(): Promise<DataDir> {
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-e2e-'))
  return { dataDir, remove: () => rm(dataDir, { recursive: true, force: true, maxRetries: 5 }) }
}
