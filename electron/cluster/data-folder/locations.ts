import { homedir, userInfo } from 'node:os'
import { isAbsolute, join, resolve } from 'node:path'
import { coded } from '#shared/languages/coded'
import { platform } from '../../platform/os'
import type { Locations, OsUser } from '../../platform/os/model'
import { DataFolderFailure } from './failure'

const APPLICATION = 'TickETCD Box Office'

/** The machine details that determine the default folders. Default: this machine. */
export interface Surroundings extends OsUser {
  locations: Locations
}

const here = (): Surroundings => ({ locations: platform.locations, environment: process.env, home })

/** The user's home folder. If `HOME` is empty or relative, the folder is read from the system's user database. */
function home(): string {
  for (const find of [homedir, () => userInfo().homedir]) {
    try {
      if (isAbsolute(find())) return find()
    } catch {
      // The user is not in the system's user database, as happens in some containers.
    }
  }
  throw new DataFolderFailure(coded.start.noHome())
}

/** Where the application keeps its data: `TICKETCD_DATA_DIR`, or the platform's folder for a user's data. */
export function defaultDataDir(at: Surroundings = here()): string {
  if (at.environment.TICKETCD_DATA_DIR) return resolve(at.environment.TICKETCD_DATA_DIR)
  return at.locations.dataFolder(APPLICATION, at)
}

/** The folder for replaceable files, such as a downloaded etcd: `TICKETCD_CACHE_DIR`, or the platform's cache. */
export function defaultCacheDir(at: Surroundings = here()): string {
  if (at.environment.TICKETCD_CACHE_DIR) return resolve(at.environment.TICKETCD_CACHE_DIR)
  return at.locations.cacheFolder(APPLICATION, at)
}

/** Where a till unpacks its updates. They are stored per user, so `--data-dir` never affects which program runs. */
export const versionsDir = (): string => join(defaultDataDir(), 'versions')
