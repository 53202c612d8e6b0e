import { homedir, userInfo } from 'node:os'
import { isAbsolute, join, posix, resolve, win32 } from 'node:path'
import { coded } from '#shared/languages/coded'
import { DataFolderFailure } from './failure'

const APPLICATION = 'TickETCD Box Office'

/** The facts about a machine that decide the default folders. Default: this machine. */
export interface Surroundings {
  platform: NodeJS.Platform
  environment: NodeJS.ProcessEnv
  home(): string
}

const here = (): Surroundings => ({ platform: process.platform, environment: process.env, home })

/** The user's home folder. If `HOME` is empty or relative, it comes from the system's user database. */
function home(): string {
  for (const find of [homedir, () => userInfo().homedir]) {
    try {
      if (isAbsolute(find())) return find()
    } catch {
      // The system does not know this user, as in some containers.
    }
  }
  throw new DataFolderFailure(coded.start.noHome())
}

/** Where the application keeps its data: `TICKETCD_DATA_DIR`, or the platform's folder for a user's data. */
export function defaultDataDir(at: Surroundings = here()): string {
  if (at.environment.TICKETCD_DATA_DIR) return resolve(at.environment.TICKETCD_DATA_DIR)
  switch (at.platform) {
    case 'win32':
      return win32.join(at.environment.APPDATA ?? win32.join(at.home(), 'AppData', 'Roaming'), APPLICATION)
    case 'darwin':
      return posix.join(at.home(), 'Library', 'Application Support', APPLICATION)
    default:
      return posix.join(
        xdg(at.environment.XDG_DATA_HOME) ?? posix.join(at.home(), '.local', 'share'),
        APPLICATION,
      )
  }
}

/** The folder for replaceable downloads, such as etcd: `TICKETCD_CACHE_DIR`, or the platform's cache. */
export function defaultCacheDir(at: Surroundings = here()): string {
  if (at.environment.TICKETCD_CACHE_DIR) return resolve(at.environment.TICKETCD_CACHE_DIR)
  switch (at.platform) {
    case 'win32':
      return win32.join(
        at.environment.LOCALAPPDATA ?? win32.join(at.home(), 'AppData', 'Local'),
        APPLICATION,
        'Cache',
      )
    case 'darwin':
      return posix.join(at.home(), 'Library', 'Caches', APPLICATION)
    default:
      return posix.join(xdg(at.environment.XDG_CACHE_HOME) ?? posix.join(at.home(), '.cache'), APPLICATION)
  }
}

/** Where a till unpacks its updates. They belong to the user, so `--data-dir` never decides which program runs. */
export const versionsDir = (): string => join(defaultDataDir(), 'versions')

/** The XDG base directory specification: a relative path is invalid and to be ignored. */
function xdg(path: string | undefined): string | undefined {
  return path !== undefined && posix.isAbsolute(path) ? path : undefined
}
