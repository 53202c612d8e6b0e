import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as delay } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import type { TerminalStatus } from '#shared/base/system-contract'
import { readRunning } from './cluster/data-folder'
import { ensureBuilt, inBuild } from './tools/testing/built'
import { listeningOf } from './tools/testing/listening'
import { eventually } from './tools/testing/patience'
import { openWindow, type TestWindow } from './tools/testing/window'

/** Nothing listens here. These tests cover the host, not the cluster. */
const nowhere = 'http://127.0.0.1:1'

let folder: string
const children: ChildProcess[] = []

beforeAll(ensureBuilt)
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'ticketcd-host-'))
})
afterEach(async () => {
  for (const child of children.splice(0)) {
    if (child.exitCode !== null || child.signalCode !== null) continue
    child.kill('SIGKILL')
    await once(child, 'close')
  }
  await rm(folder, { recursive: true, force: true })
})

/** Runs the built browser host, as `npm start -- --headless` does. */
function host(environment: NodeJS.ProcessEnv, ...args: string[]) {
  const child = spawn(process.execPath, [inBuild('main', 'host.js'), ...args], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, DISPLAY: '', WAYLAND_DISPLAY: '', ...environment },
  })
  children.push(child)
  let stderr = ''
  child.stderr.on('data', chunk => (stderr += chunk))
  const ended = once(child, 'close').then(([code]) => ({ code: code as number | null, stderr }))
  const firstLine = Promise.race([
    once(createInterface(child.stdout), 'line').then(([line]) => String(line)),
    ended.then(({ code }) => `nothing, and ended with ${code}: ${stderr}`),
  ])
  return { child, firstLine, ended }
}

const headless = (...args: string[]) =>
  host({}, '--headless', '--data-dir', join(folder, 'till'), '--endpoints', nowhere, ...args)

interface Announcement {
  url: string
  endpoints: string[]
}

const announced = async ({ firstLine }: { firstLine: Promise<string> }) =>
  JSON.parse(await firstLine) as Announcement

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as { port: number }
  server.close()
  await once(server, 'close')
  return port
}

describe('the browser host', () => {
  it('prints its address first, and serves the page there', async () => {
    const port = await freePort()
    const { url, endpoints } = await announced(headless('--port', String(port)))
    expect(url).toMatch(new RegExp(`^http://127\\.0\\.0\\.1:${port}/\\?token=[\\w-]{43}$`))
    expect(endpoints).toEqual([nowhere])
    const page = await fetch(url)
    expect(page.status).toBe(200)
    expect(await page.text()).toBe(await readFile(inBuild('renderer', 'index.html'), 'utf8'))
  })

  it('does not wait for the etcd client or the services, which load once the nodes are starting', async () => {
    const { stderr } = await host({ NODE_DEBUG: 'module' }, '--help').ended
    expect(stderr).toContain('Module._load REQUEST')
    expect(stderr).not.toContain('node_modules/@node-rs/argon2')
    expect(stderr).not.toContain('node_modules/etcd3')
  })

  it.for(['host.js', 'main.js'])('loads little code before it starts the nodes, in %s', async entry => {
    const files = new Set([inBuild('main', entry)])
    let characters = 0
    for (const file of files) {
      const code = await readFile(file, 'utf8')
      characters += code.length
      for (const [, path = ''] of code.matchAll(/^import .*"(\..*)";$/gm)) files.add(join(file, '..', path))
    }
    expect(files.size).toBeGreaterThan(1)
    // One language alone has 600,000 characters.
    expect(characters).toBeLessThan(1_300_000)
  })

  it.skipIf(process.platform !== 'linux')(
    'listens only on loopback, as do its nodes, until a till is invited (read from Linux’s tables)',
    async () => {
      const running = host({}, '--headless', '--data-dir', join(folder, 'own'), '--nodes', '3')
      expect((await announced(running)).endpoints).toHaveLength(3)
      const { here, outside } = listeningOf(running.child.pid ?? 0)
      // One port for the page, plus a client port and a peer port for each node.
      expect(here).toBeGreaterThanOrEqual(7)
      expect(outside).toBe(0)
      running.child.kill('SIGTERM')
      await running.ended
    },
  )

  it('exits on a signal, and the next host reuses the folder and the address', async () => {
    const first = headless()
    const { url } = await announced(first)
    first.child.kill('SIGTERM')
    expect(await first.ended).toMatchObject({ code: 0 })
    expect((await announced(headless())).url).toBe(url)
  })

  it('takes over from a host that was killed', async () => {
    const first = headless()
    await announced(first)
    first.child.kill('SIGKILL')
    await first.ended
    expect((await announced(headless())).endpoints).toEqual([nowhere])
  })

  it('is detected by a second launch with the same data folder', async () => {
    const first = headless()
    const { url } = await announced(first)
    const second = headless('--port', '1')
    expect((await announced(second)).url).toBe(url)
    expect(await second.ended).toEqual({
      code: 0,
      stderr: `TickETCD Box Office is already running (process ${first.child.pid}).\n`,
    })
  })

  it('runs only once when two are started at the same time', async () => {
    const [one, other] = [headless(), headless()]
    const [{ url }, { url: otherUrl }] = await Promise.all([announced(one), announced(other)])
    expect(otherUrl).toBe(url)
    const { code } = await Promise.race([one.ended, other.ended])
    expect(code).toBe(0)
    // One host is still running, and both launches printed its address.
    expect((await fetch(url)).status).toBe(200)
  })

  it('prints its address where there is no display', async () => {
    const { child, firstLine, ended } = host({}, '--data-dir', join(folder, 'till'), '--endpoints', nowhere)
    expect(await firstLine).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/\?token=[\w-]{43}$/)
    const { port } = new URL(await firstLine)
    child.kill('SIGKILL')
    expect((await ended).stderr.split('\n')).toEqual([
      expect.stringMatching(/^This computer has no display\. To open the desktop window/),
      expect.stringMatching(`ssh -L ${port}:127.0.0.1:${port}.*container`),
      '',
    ])
  })

  it('prints its address when the browser fails', async () => {
    // Node rejects the browser flags.
    const environment = { DISPLAY: ':99', TICKETCD_BROWSER: process.execPath }
    const { child, firstLine, ended } = host(
      environment,
      '--data-dir',
      join(folder, 'till'),
      '--endpoints',
      nowhere,
    )
    expect(await firstLine).toMatch(/^http:\/\/127\.0\.0\.1:/)
    child.kill('SIGKILL')
    expect((await ended).stderr).toMatch(/^The browser did not start\./)
  })

  it('keeps its token out of the log', async () => {
    const first = headless()
    const { url } = await announced(first)
    const token = String(new URL(url).searchParams.get('token'))
    await fetch(url, { headers: { origin: 'https://evil.example' } })
    await eventually(async () => {
      const log = await readFile(join(folder, 'till', 'logs', 'box-office.1.log'), 'utf8')
      expect(log).toContain('request-denied')
      expect(log).not.toContain(token)
    })
  })
})

/** A fake browser that writes its command line to a file, connects as a page, and exits when the file is deleted. */
const browserProgram = `#!${process.execPath}
const { existsSync, readFileSync, writeFileSync } = require('node:fs')
const { WebSocket } = require(${JSON.stringify(createRequire(import.meta.url).resolve('ws'))})
const page = new URL(process.argv.find(arg => arg.startsWith('--app=')).slice(6))
const address = new URL(/url=([^"]+)/.exec(readFileSync(page, 'utf8'))[1])
const socket = new WebSocket('ws://' + address.host + '/rpc' + address.search, { origin: address.origin })
socket.on('open', () => {
  writeFileSync(process.env.BROWSER_SEEN, JSON.stringify({ pid: process.pid, args: process.argv.slice(2), address: address.href }))
  setInterval(() => existsSync(process.env.BROWSER_SEEN) || process.exit(), 20)
})
`

/** Resolves when the status sent to a till's page matches `wanted`. */
async function statusLike({ terminal }: TestWindow, wanted: Partial<TerminalStatus>): Promise<void> {
  for await (const { value } of await terminal.system.status({}))
    if (isDeepStrictEqual({ ...value, ...wanted }, value)) return
}

describe.skipIf(process.platform === 'win32')(
  'a browser host with a window (Windows cannot run the script)',
  () => {
    async function windowed(...cluster: string[]) {
      const program = join(folder, 'browser')
      const seenAt = join(folder, 'seen.json')
      await writeFile(program, browserProgram, { mode: 0o755 })
      const environment = { DISPLAY: ':0', TICKETCD_BROWSER: program, BROWSER_SEEN: seenAt }
      const started = host(environment, '--data-dir', join(folder, 'till'), ...cluster)
      const window = () =>
        vi.waitFor(async () => JSON.parse(await readFile(seenAt, 'utf8')) as BrowserSeen, 20_000)
      return { ...started, seen: await window(), window, closeWindow: () => rm(seenAt) }
    }

    interface BrowserSeen {
      pid: number
      args: string[]
      address: string
    }

    it('opens it in a dedicated profile, and does not leak the token', async () => {
      const { seen } = await windowed('--endpoints', nowhere)
      const profile = join(folder, 'till', 'browser')
      expect(seen.args).toEqual(expect.arrayContaining([`--user-data-dir=${profile}`, '--no-first-run']))
      expect(seen.args.join(' ')).not.toContain(String(new URL(seen.address).searchParams.get('token')))
      expect((await stat(join(profile, 'open.html'))).mode & 0o077).toBe(0)
    })

    it('exits when the window closes', async () => {
      const { ended, closeWindow } = await windowed('--endpoints', nowhere)
      await closeWindow()
      expect(await ended).toEqual({ code: 0, stderr: '' })
    })

    it('keeps its nodes running in the background until quitting is confirmed; other tills then show which till was closed', async () => {
      const first = await windowed('--nodes', '1')
      const endpoints = await vi.waitFor(async () => {
        const record = await readRunning(join(folder, 'till'))
        expect(record?.endpoints).toHaveLength(1)
        return String(record?.endpoints)
      }, 30_000)
      const args = ['--headless', '--data-dir', join(folder, 'second'), '--endpoints', endpoints]
      const second = await openWindow((await announced(host({}, ...args))).url)
      const nodesAt = { terminalId: 'T01', isClosed: false }
      await statusLike(second, { phase: 'selling', nodesAt })

      await first.closeWindow()
      const asking = await openWindow((await first.window()).address)
      await statusLike(asking, { closing: ['T02'] })
      await asking.terminal.system.stayOpen({})
      await asking.close()
      await first.closeWindow()
      const { address, pid } = await first.window()
      await first.closeWindow()
      await eventually(() => expect(() => process.kill(pid, 0)).toThrow(/ESRCH/))
      // A real delay is needed: the host treats a window as closed after half a second without a page.
      await delay(2_000)
      const later = await openWindow(address)
      await later.terminal.system.end({})
      await statusLike(second, { phase: 'selling', nodesAt })
      await later.close()

      const last = await openWindow((await first.window()).address)
      await last.terminal.system.end({})
      expect(await first.ended).toEqual({ code: 0, stderr: '' })
      await statusLike(second, { phase: 'no-quorum', nodesAt: { ...nodesAt, isClosed: true } })
      await second.close()
    })

    it('falls back to the default browser without Chromium, and to a dialog without any browser', async () => {
      const noting = (name: string, status: number) =>
        writeFile(join(folder, name), `#!/bin/sh\necho "$@" >"$0.called"\nexit ${status}`, { mode: 0o755 })
      const called = (name: string, words: string) =>
        vi.waitFor(
          async () => expect(await readFile(join(folder, `${name}.called`), 'utf8')).toContain(words),
          20_000,
        )
      await Promise.all([noting('xdg-open', 3), noting('zenity', 0)])
      const environment = { DISPLAY: ':0', PATH: folder, TICKETCD_BROWSER: '', TICKETCD_FROM_MENU: '1' }
      const { firstLine } = host(environment, '--data-dir', join(folder, 'till'), '--endpoints', nowhere)
      await called('xdg-open', '/browser/open.html')
      await called('zenity', 'No browser was found on this computer. Install Chromium')
      expect((await fetch(await firstLine)).status).toBe(200)
    })

    it('closes the window when it exits', async () => {
      const { child, ended, seen } = await windowed('--endpoints', nowhere)
      child.kill('SIGINT')
      expect(await ended).toMatchObject({ code: 0 })
      await eventually(() => expect(() => process.kill(seen.pid, 0)).toThrow(/ESRCH/))
    })
  },
)

describe('a browser host that cannot start', () => {
  it('reports which port is in use', async () => {
    const other = createServer().listen(0, '127.0.0.1')
    await once(other, 'listening')
    const { port } = other.address() as { port: number }
    const { ended } = headless('--port', String(port))
    const outcome = await ended
    other.close()
    expect(outcome).toEqual({
      code: 1,
      stderr: `Port ${port} is in use by another program. Choose a different one with --port.\n`,
    })
  })

  it('reports that the data folder is not a folder', async () => {
    const file = join(folder, 'till')
    await writeFile(file, '')
    expect(await headless().ended).toEqual({
      code: 1,
      stderr: `${file} is not a folder. Choose another data folder with --data-dir.\n`,
    })
  })

  it('prints its usage when a flag is invalid', async () => {
    const { code, stderr } = await headless('--prot', '80').ended
    expect(code).toBe(2)
    expect(stderr).toMatch(/^Unknown option '--prot'\.\nnpm start -- \[flags\]\n/)
  })

  it('prints its usage on request, and starts nothing', async () => {
    const { firstLine, ended } = headless('--help')
    expect(await firstLine).toBe('npm start -- [flags]')
    expect(await ended).toEqual({ code: 0, stderr: '' })
  })
})
