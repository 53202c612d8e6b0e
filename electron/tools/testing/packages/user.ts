import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chown, mkdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { chromium } from '@playwright/test'
import { expect, onTestFinished, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { installedElectron } from '../../../../resources/start/runtime.mjs'
import { connect } from '../../../cluster/etcd/connection'
import { defaultNamespace } from '../../../data/keyspace'
import { noLog } from '../../../platform/logging'
import { openSmallVenue } from '../venue'
import { openWindow } from '../window'

export const admin = { username: 'ada', password: 'long enough' }
export const patiently = { timeout: 120_000, interval: 200 }

const nobody = 65_534
const ids = process.getuid?.() === 0 ? { uid: nobody, gid: nobody } : undefined

/** Creates a folder owned by the unprivileged user. */
export async function ownFolder(path: string): Promise<void> {
  await mkdir(path, { recursive: true })
  if (ids) await chown(path, ids.uid, ids.gid)
}

/** A non-root user with no Node, etcd, browser or cache of their own. */
export async function ordinaryUser(home: string, command: string, display: Record<string, string>) {
  await ownFolder(home)
  const graphics = installedElectron()?.args.filter(arg => arg !== '--no-sandbox') ?? []
  const env = {
    ...display,
    HOME: home,
    PATH: '/usr/bin:/bin',
    LANGUAGE: 'en_GB',
    TICKETCD_BROWSER: '/bin/true',
    TICKETCD_DISCOVERY: 'off',
    // The fuses disable `--inspect`, which Playwright normally uses to drive Electron.
    TICKETCD_ELECTRON_FLAGS: ['--remote-debugging-port=0', ...graphics].join(' '),
  }
  const options = { ...ids, env, cwd: home }
  const dataDir = join(home, '.local/share/TickETCD Box Office')
  const run = (args: string[], more: NodeJS.ProcessEnv = {}) =>
    promisify(execFile)(command, args, { ...options, env: { ...env, ...more } })

  function start(...args: string[]) {
    const child = spawn(command, ['--nodes', '1', ...args], {
      ...options,
      stdio: ['ignore', 'ignore', 'pipe'],
    })
    let said = ''
    let windowsSeen = 0
    child.stderr.setEncoding('utf8').on('data', text => (said += text))
    const ended = once(child, 'exit')
    async function stop(): Promise<number | null> {
      child.kill()
      return (await ended)[0]
    }
    onTestFinished(async () => void (await stop()))
    const running = async () =>
      JSON.parse(await readFile(join(dataDir, 'run.json'), 'utf8')) as RunningPackage

    return {
      stop,
      said: () => said,
      /** Creates the admin and the small venue through the browser host. */
      async setUp(): Promise<{ address: string; terminal: TerminalClient }> {
        const { address, endpoints } = await vi.waitFor(async () => {
          const record = await running()
          expect(record.endpoints, said).toBeDefined()
          return record
        }, patiently)
        const { terminal } = await openWindow(address)
        await vi.waitFor(() => terminal.system.welcome(), patiently)
        await terminal.session.setUp({ operationId: newId(), name: 'Ada', ...admin })
        const keys = connect({ endpoints, namespace: defaultNamespace, seed: 'test', log: noLog })
        await openSmallVenue(keys).finally(() => keys.close())
        return { address, terminal }
      },
      /** Waits for Electron's next start, and signs in as the admin in its window. */
      async nextDesktop() {
        const address = await vi.waitFor(() => {
          const found = said.match(/ws:\/\/\S+/g)?.[windowsSeen]
          if (found === undefined) throw new Error(`Electron has not started. The command said: ${said}`)
          return found
        }, patiently)
        windowsSeen += 1
        // Playwright can hang if it attaches to a page during its first navigation.
        await vi.waitFor(async () => {
          const pages = await (await fetch(`http://${new URL(address).host}/json/list`)).json()
          expect(pages).toMatchObject([{ title: expect.stringContaining('Box Office') }])
        }, patiently)
        // With its defaults, Playwright would intercept the application's downloads.
        const browser = await chromium.connectOverCDP(address, {
          noDefaults: true,
          timeout: patiently.timeout,
        })
        const page = await vi.waitUntil(() => browser.contexts()[0]?.pages()[0], patiently)
        page.setDefaultTimeout(patiently.timeout)
        await page.getByLabel('Username').fill(admin.username)
        await page.getByLabel('Password').fill(admin.password)
        await page.keyboard.press('Enter')
        await page.getByRole('navigation', { name: 'Screens' }).waitFor()
        const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo')
        const inProc = (type: string, file: string) =>
          `/proc/${processInfo.find(each => each.type === type)?.id}/${file}`
        return {
          page,
          commandLine: await readFile(inProc('browser', 'cmdline'), 'utf8'),
          pageStatus: await readFile(inProc('renderer', 'status'), 'utf8'),
        }
      },
    }
  }

  return { home, dataDir, run, start, ask: async (...args: string[]) => (await run(args)).stdout.trim() }
}

interface RunningPackage {
  address: string
  endpoints: string[]
}
