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
  /** Closes its windows and clears their storage. The till keeps running. */
  closeWindows(): Promise<void>
  /** Stops the till as a user would. */
  stop(): Promise<void>
  /** Kills the till's process and its embedded cluster, as a power cut would. */
  kill(): Promise<void>
}

export interface TillDriverOptions {
  /** Without endpoints, the till starts its own cluster. */
  endpoints?: string[]
  demo?: boolean
  /** Runs the till as a kiosk. */
  isWindow?: boolean
  /** The data folder of an earlier till, to restart that till. */
  dataDir?: string
  nodes?: 1 | 3 | 5
  /** If the nodes fail to start, the till opens a window and asks the user what to do. */
  isAttended?: boolean
  /** The till's wall clock starts at this instant, and its windows' clocks are fixed at it. */
  now?: string
  /** Added to the clocks of the till and its windows, unless `now` is given. */
  clockShiftMs?: number
  /** Desktop only: closing the last window behaves as it does for a real user. */
  endsWithLastWindow?: boolean
  /** Added to the till's environment. */
  env?: Record<string, string>
  /** The browser host's built script, to start a different build. */
  hostScript?: string | undefined
}

/** The command-line flags for a till with these options. */
export function flagsOf(dataDir: string, { endpoints, demo, isWindow, nodes }: TillDriverOptions): string[] {
  return [
    ...['--data-dir', dataDir],
    ...(endpoints ? ['--endpoints', endpoints.join(',')] : []),
    ...(demo ? ['--demo'] : []),
    ...(isWindow ? ['--window'] : []),
    ...(nodes ? ['--nodes', String(nodes)] : []),
  ]
}

/** A data folder and a function to remove it. */
export interface DataDir {
  dataDir: string
  remove(): Promise<void>
}

/** An empty data folder. */
export async function temporaryDataDir(): Promise<DataDir> {
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-e2e-'))
  return { dataDir, remove: () => rm(dataDir, { recursive: true, force: true, maxRetries: 5 }) }
}
