import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from '@playwright/test'

export const usualViewport = { width: 1280, height: 720 }

export interface TillWindowOptions {
  viewport?: { width: number; height: number }
  /** Browser host only: emulates a touch screen. */
  hasTouch?: boolean
}

/** One terminal and its windows, in either host. */
export interface TillDriver {
  readonly dataDir: string
  readonly endpoints: string[]
  readonly pid: number
  openWindow(options?: TillWindowOptions): Promise<Page>
  /** Closes the till's windows and clears their storage. The till keeps running. */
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
  /** To restart an earlier till, pass its data folder. */
  dataDir?: string
  nodes?: 1 | 3 | 5
  /** If the nodes fail to start, the till opens a window and asks the user what to do. */
  isAttended?: boolean
  /** The instant at which the till's wall clock starts. The clocks in its windows are frozen at this instant. */
  now?: string
  /** Added to the clocks of the till and its windows, unless `now` is given. */
  clockShiftMs?: number
  /** Desktop only: closing the last window behaves as it does for a real user. */
  endsWithLastWindow?: boolean
  /** Added to the till's environment. */
  env?: Record<string, string>
  /** The path of the browser host's built script. Set it to start a different build. */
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

export interface DataDir {
  dataDir: string
  remove(): Promise<void>
}

/** An empty data folder. */
export async function temporaryDataDir(): Promise<DataDir> {
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-e2e-'))
  return { dataDir, remove: () => rm(dataDir, { recursive: true, force: true, maxRetries: 5 }) }
}
