import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { chromium, expect, type Page } from '@playwright/test'
import { installedElectron } from '../../resources/start/runtime.mjs'
import { flagsOf } from '../drivers/till'

const patienceMs = 180_000

/** The demo in Electron, on three nodes, showing the sign-in screen. */
export interface PlainDesktop extends AsyncDisposable {
  page: Page
  pid: number
  /** The time from the start of the process until the first card is drawn. */
  startMs: number
}

/**
 * Starts a checkout's built application as a user would, and connects only to its window. The spec driver is not used because it
 * attaches a debugger to the main process, which costs time and memory.
 */
export async function startPlainDesktop(checkout: string, dataDir: string): Promise<PlainDesktop> {
  const runtime = installedElectron()
  if (!runtime) throw new Error("Electron's runtime is not installed: `npm start` fetches it")
  const args = [...runtime.args, '--remote-debugging-port=0', checkout, ...flagsOf(dataDir, { demo: true })]
  const begun = performance.now()
  const child = spawn(runtime.command, args, {
    stdio: ['ignore', 'ignore', 'pipe'],
    env: { ...process.env, LANGUAGE: 'en_GB', TICKETCD_DISCOVERY: 'off' },
  })
  const ended = once(child, 'exit')
  const stop = async () => {
    child.kill()
    await ended
  }
  try {
    const page = await windowAt(await debuggerAddress(child.stderr))
    await page.waitForFunction(() => document.body?.textContent?.includes('Sign in as'), null, {
      polling: 'raf',
      timeout: patienceMs,
    })
    await page.evaluate(() => new Promise(drawn => requestAnimationFrame(drawn)))
    return { page, pid: child.pid ?? 0, startMs: performance.now() - begun, [Symbol.asyncDispose]: stop }
  } catch (error) {
    await stop()
    throw error
  }
}

function debuggerAddress(stderr: NodeJS.ReadableStream): Promise<string> {
  const said: string[] = []
  return new Promise((resolve, reject) => {
    createInterface({ input: stderr })
      .on('line', line => {
        said.push(line)
        const [address] = /ws:\S+/.exec(line) ?? []
        if (address) resolve(address)
      })
      .on('close', () => reject(new Error(`Electron ended without a window:\n${said.join('\n')}`)))
  })
}

async function windowAt(address: string): Promise<Page> {
  // Attaching to a window that has no page yet can hang.
  const targets = async () => (await fetch(`http://${new URL(address).host}/json/list`)).text()
  await expect.poll(targets, { timeout: patienceMs, intervals: [50] }).toContain('"url": "app:')
  const [context] = (await chromium.connectOverCDP(address, { timeout: patienceMs })).contexts()
  if (!context) throw new Error('Electron has no session')
  return context.pages()[0] ?? context.waitForEvent('page', { timeout: patienceMs })
}
