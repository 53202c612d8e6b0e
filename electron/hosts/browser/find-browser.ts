import { accessSync, constants, realpathSync } from 'node:fs'
import { homedir } from 'node:os'
import { posix } from 'node:path'
import { platform } from '../../platform/os'
import type { Locations } from '../../platform/os/model'

/** The machine details needed to find a browser. Defaults to this machine. */
export interface Machine {
  locations: Locations
  environment: NodeJS.ProcessEnv
  home: string
  /** Whether there is a program at `path`. */
  isProgram(path: string): boolean
  /** Resolves all symlinks in a path. */
  realPath(path: string): string
}

export interface Browser {
  path: string
  /** If the browser is an Ubuntu snap, the only folder that it can write to. */
  boxedFolder?: string
}

/** Finds the first Chromium-based browser on this machine, or the one set in `TICKETCD_BROWSER`. */
export function findBrowser(machine: Machine = thisMachine): Browser | undefined {
  const path = candidates(machine).find(machine.isProgram)
  return path === undefined ? undefined : { path, ...boxOf(path, machine) }
}

function candidates({ locations, environment, home }: Machine): string[] {
  const named = environment.TICKETCD_BROWSER
  return named ? [named] : locations.browsers({ environment, home: () => home })
}

function boxOf(path: string, { home, realPath }: Machine): Pick<Browser, 'boxedFolder'> {
  const isSnap = path.startsWith('/snap/') || realPath(path).endsWith('/snap')
  return isSnap ? { boxedFolder: posix.join(home, 'snap', 'chromium', 'common') } : {}
}

const thisMachine: Machine = {
  locations: platform.locations,
  environment: process.env,
  home: homedir(),
  isProgram(path) {
    try {
      accessSync(path, constants.X_OK)
      return true
    } catch {
      return false
    }
  },
  realPath: path => realpathSync(path),
}
