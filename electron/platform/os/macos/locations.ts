import { posix } from 'node:path'
import type { Locations } from '../model'

const { join } = posix

const browsers = ['Google Chrome', 'Microsoft Edge', 'Chromium']

export const locations: Locations = {
  dataFolder: (application, { home }) => join(home(), 'Library/Application Support', application),
  cacheFolder: (application, { home }) => join(home(), 'Library/Caches', application),
  fontFolders: ({ home }) => ['/System/Library/Fonts', '/Library/Fonts', join(home(), 'Library/Fonts')],
  browsers: ({ home }) =>
    ['/', home()].flatMap(root =>
      browsers.map(name => join(root, 'Applications', `${name}.app`, 'Contents/MacOS', name)),
    ),
  programFile: name => name,
  tar: '/usr/bin/tar',
  keepsProgramPath: false,
}
