import { posix } from 'node:path'
import type { Locations, OsUser } from '../model'

const { join, isAbsolute } = posix

const browserCommands = [
  'google-chrome',
  'google-chrome-stable',
  'chromium',
  'microsoft-edge',
  'microsoft-edge-stable',
  'chromium-browser',
]

/** The XDG base directory specification says that a relative path is invalid and must be ignored. */
function xdg({ environment, home }: OsUser, variable: string, fallback: string): string {
  const path = environment[variable]
  return path !== undefined && isAbsolute(path) ? path : join(home(), fallback)
}

const dataHome = (user: OsUser) => xdg(user, 'XDG_DATA_HOME', '.local/share')

export const locations: Locations = {
  dataFolder: (application, user) => join(dataHome(user), application),
  cacheFolder: (application, user) => join(xdg(user, 'XDG_CACHE_HOME', '.cache'), application),
  fontFolders: user => [
    '/usr/share/fonts',
    '/usr/local/share/fonts',
    join(dataHome(user), 'fonts'),
    join(user.home(), '.fonts'),
  ],
  browsers({ environment }) {
    const folders = (environment.PATH ?? '').split(':').filter(folder => folder !== '')
    return browserCommands.flatMap(command => folders.map(folder => join(folder, command)))
  },
  programFile: name => name,
  tar: 'tar',
  keepsProgramPath: false,
}
