import { userInfo } from 'node:os'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { linux } from '../../platform/os/linux'
import { macos } from '../../platform/os/macos'
import { windows } from '../../platform/os/windows'
import { defaultCacheDir, defaultDataDir } from '.'
import type { Surroundings } from './locations'

const systems = { linux, darwin: macos, win32: windows }

const at = (
  platform: keyof typeof systems,
  environment: NodeJS.ProcessEnv = {},
  home = platform === 'win32' ? 'C:\\Users\\ada' : '/home/ada',
): Surroundings => ({ locations: systems[platform].locations, environment, home: () => home })

describe('the default folders', () => {
  it.each(['', 'relative'])('are in the user’s real home when HOME is "%s"', home => {
    onTestFinished(() => void vi.unstubAllEnvs())
    for (const name of ['TICKETCD_DATA_DIR', 'XDG_DATA_HOME']) vi.stubEnv(name, '')
    vi.stubEnv('HOME', home)
    expect(defaultDataDir().startsWith(userInfo().homedir)).toBe(true)
  })

  it.each([
    [at('linux'), '/home/ada/.local/share/TickETCD Box Office', '/home/ada/.cache/TickETCD Box Office'],
    [
      at('linux', { XDG_DATA_HOME: '/data', XDG_CACHE_HOME: '/cache' }),
      '/data/TickETCD Box Office',
      '/cache/TickETCD Box Office',
    ],
    [
      at('linux', { XDG_DATA_HOME: 'relative', XDG_CACHE_HOME: '' }),
      '/home/ada/.local/share/TickETCD Box Office',
      '/home/ada/.cache/TickETCD Box Office',
    ],
    [
      at('darwin'),
      '/home/ada/Library/Application Support/TickETCD Box Office',
      '/home/ada/Library/Caches/TickETCD Box Office',
    ],
    [
      at('win32', { APPDATA: 'D:\\Roaming', LOCALAPPDATA: 'D:\\Local' }),
      'D:\\Roaming\\TickETCD Box Office',
      'D:\\Local\\TickETCD Box Office\\Cache',
    ],
    [
      at('win32'),
      'C:\\Users\\ada\\AppData\\Roaming\\TickETCD Box Office',
      'C:\\Users\\ada\\AppData\\Local\\TickETCD Box Office\\Cache',
    ],
    [at('darwin', { TICKETCD_DATA_DIR: '/till', TICKETCD_CACHE_DIR: '/pool' }), '/till', '/pool'],
  ])(
    'follow the platform’s conventions, unless the environment overrides them',
    (surroundings, dataDir, cacheDir) => {
      expect(defaultDataDir(surroundings)).toBe(dataDir)
      expect(defaultCacheDir(surroundings)).toBe(cacheDir)
    },
  )
})
