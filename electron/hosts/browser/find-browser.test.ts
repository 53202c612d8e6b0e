import { describe, expect, it } from 'vitest'
import { linux } from '../../platform/os/linux'
import { macos } from '../../platform/os/macos'
import { windows } from '../../platform/os/windows'
import { findBrowser, type Machine } from './find-browser'

const systems = { linux, darwin: macos, win32: windows }

function machine(
  platform: keyof typeof systems,
  programs: string[],
  overrides: Partial<Machine> = {},
): Machine {
  return {
    locations: systems[platform].locations,
    environment: { PATH: '/usr/local/bin:/usr/bin:/snap/bin' },
    home: '/home/ada',
    isProgram: path => programs.includes(path),
    realPath: path => path,
    ...overrides,
  }
}

describe('finding a browser', () => {
  it.each([
    ['linux', '/usr/bin/chromium'],
    ['linux', '/usr/local/bin/google-chrome-stable'],
    ['linux', '/usr/bin/microsoft-edge'],
    ['darwin', '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome'],
    ['darwin', '/home/ada/Applications/Chromium.app/Contents/MacOS/Chromium'],
  ] as const)('finds the browser on %s at %s', (platform, path) => {
    expect(findBrowser(machine(platform, [path]))).toEqual({ path })
  })

  it('finds Edge, which ships with Windows', () => {
    const path = 'C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe'
    const environment = { PROGRAMFILES: 'C:\\Program Files', 'PROGRAMFILES(X86)': 'C:\\Program Files (x86)' }
    expect(findBrowser(machine('win32', [path], { environment }))).toEqual({ path })
  })

  it('uses the configured browser, with no fallback', () => {
    const environment = { PATH: '/usr/bin', TICKETCD_BROWSER: '/opt/brave' }
    expect(findBrowser(machine('linux', ['/opt/brave', '/usr/bin/chromium'], { environment }))?.path).toBe(
      '/opt/brave',
    )
    expect(findBrowser(machine('linux', ['/usr/bin/chromium'], { environment }))).toBeUndefined()
    expect(findBrowser(machine('linux', []))).toBeUndefined()
  })

  it('detects that a snap can write only to its own folder', () => {
    const path = '/snap/bin/chromium'
    expect(findBrowser(machine('linux', [path]))).toEqual({
      path,
      boxedFolder: '/home/ada/snap/chromium/common',
    })
  })

  it('detects a snap behind a symlink', () => {
    const found = findBrowser(machine('linux', ['/usr/bin/chromium'], { realPath: () => '/usr/bin/snap' }))
    expect(found).toHaveProperty('boxedFolder')
  })
})
