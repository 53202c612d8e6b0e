import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { launchBrowser, press, shown } from './browser'
import type { StartupTimes } from './report'

const project = join(import.meta.dirname, '..', '..', '..', '..')

/** An instance of `npm start` that runs without a display and prints its page's address. */
export interface StartedApplication {
  address: string
  /** Stops the application and its cluster. */
  stop(): Promise<void>
}

/** @throws Error with the application's output, if it ends without printing an address. */
export async function startApplication(dataDir: string, ...flags: string[]): Promise<StartedApplication> {
  const { DISPLAY, WAYLAND_DISPLAY, ...env } = process.env
  const child = spawn('npm', ['start', '--', '--data-dir', dataDir, ...flags], {
    cwd: project,
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  const stop = () => end(child)
  try {
    return { address: await addressOf(child), stop }
  } catch (error) {
    await stop()
    throw error
  }
}

async function addressOf(child: ChildProcess): Promise<string> {
  const { stdout, stderr } = child
  if (!stdout || !stderr) throw new Error('npm start was not asked for its output')
  let said = ''
  stderr.on('data', (bytes: Buffer) => {
    said += bytes.toString()
  })
  for await (const line of createInterface({ input: stdout })) if (/^http:\/\/\S+$/.test(line)) return line
  throw new Error(`npm start ended without an address: ${said}`)
}

async function end(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return
  // npm's child keeps the output open, so `close` fires only when the application and its cluster have ended.
  const ended = once(child, 'close')
  child.kill()
  await ended
}

/** Starts the application, signs in from a new browser, opens the first event, and waits until its seats are shown. */
export async function startToCounter(dataDir: string, ...flags: string[]): Promise<StartupTimes> {
  const startedAt = performance.now()
  const application = await startApplication(dataDir, ...flags)
  const addressAt = performance.now()
  try {
    const browser = await launchBrowser()
    try {
      const page = await browser.newPage()
      await page.goto(application.address)
      await press(page, 'button', 'Nora Keane')
      await press(page, '[role=option]', '')
      await shown(page, 'main', ' left')
      return { serverMs: addressAt - startedAt, pageMs: performance.now() - addressAt }
    } finally {
      await browser.close()
    }
  } finally {
    await application.stop()
  }
}
