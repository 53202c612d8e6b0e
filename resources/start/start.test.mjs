import { once } from 'node:events'
import { createServer } from 'node:http'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { ScratchClone } from './scratch-clone.mjs'

// Each start spawns two or three processes, and the machine may be busy.
vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 })

/** @type {ScratchClone} */
let started
/** @type {ScratchClone} */
let clone

beforeAll(async () => {
  started = ScratchClone.fresh()
  await started.start(['--headless'])
})
afterAll(() => started[Symbol.dispose]())

/** Start from a clone that is already installed and built. */
beforeEach(() => {
  clone = started.copy()
})
afterEach(() => clone[Symbol.dispose]())

describe('npm start on a fresh clone', () => {
  beforeEach(() => {
    clone[Symbol.dispose]()
    clone = ScratchClone.fresh()
  })

  it('installs, builds and runs the host, which has stdout to itself', async () => {
    const { status, stdout, stderr } = await clone.start(['--headless', '--port', '0'])
    expect(stdout).toBe('["--headless","--port","0"]\n')
    expect(status).toBe(0)
    expect(clone.calls()).toEqual(['install', 'build'])
    expect(stderr).toMatch(/Installing packages\..*npm talks.*Building\..*the builder talks/s)
  })

  it('prints its version without installing anything', async () => {
    clone.write('package.json', '{ "type": "module", "version": "1.2.3" }')
    expect(await clone.start(['--version'])).toMatchObject({ status: 0, stdout: '1.2.3\n', stderr: '' })
  })

  it('installs and builds only once for two concurrent starts', async () => {
    const outcomes = await Promise.all([clone.start(['--headless']), clone.start(['--headless'])])
    expect(outcomes.map(({ status }) => status)).toEqual([0, 0])
    expect(clone.calls()).toEqual(['install', 'build'])
  })

  it('reports a failed install, and retries on the next start', async () => {
    const { status, stdout, stderr } = await clone.start(['--headless'], { INSTALL_FAILS: '1' })
    expect({ status, stdout }).toEqual({ status: 1, stdout: '' })
    expect(stderr).toContain('The packages could not be installed')
    expect((await clone.start(['--headless'])).status).toBe(0)
  })
})

describe('npm start', () => {
  it('skips the install and the build when nothing has changed', async () => {
    const { stdout, stderr } = await clone.start(['--headless'])
    expect(stdout).toBe('["--headless"]\n')
    expect(stderr).toBe('')
    expect(clone.calls()).toEqual(['install', 'build'])
  })

  it.each(['electron/host.ts', 'renderer/app/new.tsx', 'shared/base/money.ts', 'electron.vite.config.ts'])(
    'rebuilds without reinstalling when %s has changed',
    async path => {
      clone.write(path, 'something new')
      await clone.start(['--headless'])
      expect(clone.calls()).toEqual(['install', 'build', 'build'])
    },
  )

  it('does not rebuild when only a test has changed', async () => {
    clone.write('electron/host.test.ts', 'something new')
    await clone.start(['--headless'])
    expect(clone.calls()).toEqual(['install', 'build'])
  })

  it('reinstalls when the lock file has changed', async () => {
    clone.lock('1.0.1')
    await clone.start(['--headless'])
    expect(clone.calls()).toEqual(['install', 'build', 'install', 'build'])
  })

  it('reports a failed build, and does not run the previous one', async () => {
    clone.write('electron/host.ts', 'something broken')
    const { status, stdout, stderr } = await clone.start(['--headless'], { BUILD_FAILS: '1' })
    expect({ status, stdout }).toEqual({ status: 1, stdout: '' })
    expect(stderr).toContain('The application could not be built')
  })

  it('exits with the host’s status', async () => {
    expect((await clone.start(['--headless'], { HOST_STATUS: '7' })).status).toBe(7)
  })

  it('exits on a signal', async () => {
    const child = clone.spawn(['--headless', '--stay'])
    await once(child.stdout, 'data')
    child.kill('SIGTERM')
    const [said] = await once(child.stdout, 'data')
    expect(String(said)).toBe('told to end\n')
    expect(await once(child, 'close')).toEqual([0, null])
  })

  it.skipIf(process.platform === 'win32')(
    'exits when npm gets a signal that its shell does not forward (Windows has no such signal)',
    async () => {
      const shell = clone.spawnInShell(['--headless', '--stay'])
      await once(shell.stdout, 'data')
      shell.kill('SIGTERM')
      const [said] = await once(shell.stdout, 'data')
      expect(String(said)).toBe('told to end\n')
      await once(shell.stdout, 'close')
    },
  )
})

// e2e/desktop starts the real Electron through this script.
describe.skipIf(process.platform !== 'linux')('the runtime (only Linux starts without a display)', () => {
  const withDisplay = { DISPLAY: ':99' }
  const withoutMicromamba = { ...withDisplay, PATH: '' }

  function putElectron() {
    clone.write('electron-dist/electron', '')
    return { ...withDisplay, ELECTRON_OVERRIDE_DIST_PATH: clone.path('electron-dist') }
  }

  it('is Electron if installed, with arguments and exit status passed through', async () => {
    const env = putElectron()
    const { status, stdout } = await clone.start(['--demo'], env)
    const sandbox = process.getuid() === 0 ? '--no-sandbox ' : ''
    expect(stdout).toBe(`${clone.path('electron-dist/electron')} ${sandbox}${clone.folder} --demo\n`)
    expect(status).toBe(5)
  })

  it('is the browser host in headless mode, even if Electron is installed', async () => {
    const { stdout } = await clone.start(['--headless'], putElectron())
    expect(stdout).toBe('["--headless"]\n')
  })

  it('is the browser host when there is no display', async () => {
    const { DISPLAY: _, ...env } = putElectron()
    expect((await clone.start([], env)).stdout).toBe('[]\n')
  })

  it('is the browser host when Electron shows no window', async () => {
    const { stdout, stderr } = await clone.start([], { ...putElectron(), NO_WINDOW: '1' })
    expect(stdout).toBe('[]\n')
    expect(stderr).toBe('The application opens in a browser. Electron ended with status 127.\n')
  })

  it('is requested only once a day if its source is unreachable, and the failure is reported', async () => {
    const env = { ...withoutMicromamba, ELECTRON_MIRROR: 'http://127.0.0.1:9/' }
    const first = await clone.start([], env)
    expect(first.stdout).toBe('[]\n')
    expect(first.stderr).toMatch(/Electron could not be downloaded \(127\.0\.0\.1:9 cannot be reached: \w+\)/)
    const second = await clone.start([], env)
    expect(second.stdout).toBe('[]\n')
    expect(second.stderr).toMatch(
      /^The application opens in a browser\. .* For the desktop window, set ELECTRON_MIRROR .*\n$/,
    )
    expect(clone.calls()).toEqual(['install', 'build'])
  })

  it('is the browser host when conda-forge also fails, and both causes are reported', async () => {
    clone.write('bin/micromamba', '#!/bin/sh\necho "no route" >&2; exit 1\n', 0o755)
    const env = { ...withDisplay, PATH: clone.path('bin'), ELECTRON_MIRROR: 'http://127.0.0.1:9/' }
    const { stdout, stderr } = await clone.start([], env)
    expect(stdout).toBe('[]\n')
    expect(stderr).toMatch(
      /could not be downloaded \(127\.0\.0\.1:9 cannot be reached: \w+; conda-forge: no route\)/,
    )
  })

  it('is requested again when a different source is configured', async () => {
    const server = createServer((_request, response) => response.end()).listen(0, '127.0.0.1')
    await once(server, 'listening')
    const env = { ...withoutMicromamba, ELECTRON_MIRROR: `http://127.0.0.1:${server.address().port}/` }
    await clone.start([], { ...env, ELECTRON_MIRROR: 'http://127.0.0.1:9/' })
    const { stderr } = await clone.start([], env)
    expect(stderr).toContain('Electron could not be downloaded (Error: 404)')
    await clone.start([], env)
    expect(clone.calls()).toEqual(['install', 'build', 'fetch-electron'])
    server.close()
  })
})
