import { win32 } from 'node:path'
import type { Locations, OsUser } from '../model'

const { join } = win32

const browsers = [
  'Google\\Chrome\\Application\\chrome.exe',
  'Microsoft\\Edge\\Application\\msedge.exe',
  'Chromium\\Application\\chrome.exe',
]

const systemRoot = process.env.SystemRoot ?? 'C:\\Windows'
const localData = ({ environment, home }: OsUser) =>
  environment.LOCALAPPDATA ?? join(home(), 'AppData\\Local')
const roamingData = ({ environment, home }: OsUser) => environment.APPDATA ?? join(home(), 'AppData\\Roaming')

export const startMenu = (user: OsUser) => join(roamingData(user), 'Microsoft\\Windows\\Start Menu\\Programs')

export const locations: Locations = {
  dataFolder: (application, user) => join(roamingData(user), application),
  cacheFolder: (application, user) => join(localData(user), application, 'Cache'),
  fontFolders: user => [join(systemRoot, 'Fonts'), join(localData(user), 'Microsoft\\Windows\\Fonts')],
  browsers: ({ environment }) =>
    [environment.PROGRAMFILES, environment['PROGRAMFILES(X86)'], environment.LOCALAPPDATA]
      .filter(root => root !== undefined)
      .flatMap(root => browsers.map(program => join(root, program))),
  programFile: name => `${name}.exe`,
  tar: join(systemRoot, 'System32\\tar.exe'),
  keepsProgramPath: true,
}
