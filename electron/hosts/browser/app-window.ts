import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { programName } from '../../platform/installation'
import { platform } from '../../platform/os'
import { mkdir } from '../../platform/os/file-system'
import type { Flags } from '../launch/flags'
import { type Browser, findBrowser } from './find-browser'

/** A browser process that shows the application, or that has passed the window to an already running browser. */
export interface AppWindow {
  /** Resolves to true if the process failed. */
  ended: Promise<boolean>
  /** False for a tab in the default browser, because we cannot detect when it closes. */
  isOwn: boolean
}

export type Showing = Pick<Flags, 'dataDir' | 'window'>

/** Why no window can be opened. The user then has to open the address manually. */
export type NoWindowReason = 'noDisplay' | 'noBrowser' | 'browserFailed'

/**
 * Opens the application in its own window with a dedicated browser profile, which isolates the till from the user's
 * extensions and history. The window closes when `closing` aborts. Falls back to the default browser if Chromium is not
 * installed.
 */
export async function openAppWindow(
  { dataDir, window: isKiosk }: Showing,
  address: string,
  closing?: AbortSignal,
): Promise<AppWindow | NoWindowReason> {
  if (!platform.session.hasDisplay()) return 'noDisplay'
  const browser = findBrowser()
  if (!browser) return openInDefaultBrowser(await openingPage(join(dataDir, 'browser'), address))
  const profile = profileFolder(browser, dataDir)
  const page = await openingPage(profile, address)
  const child = spawn(browser.path, browserArguments(page, profile, isKiosk), { stdio: 'ignore' })
  closing?.addEventListener('abort', () => child.kill(), { once: true })
  const ended = new Promise<boolean>(resolve => child.once('exit', status => resolve(status !== 0)))
  try {
    await once(child, 'spawn')
  } catch {
    return 'noBrowser'
  }
  return { ended, isOwn: true }
}

async function openInDefaultBrowser(page: string): Promise<AppWindow | NoWindowReason> {
  return (await platform.session.open(page)) ? { ended: Promise.resolve(false), isOwn: false } : 'noBrowser'
}

/**
 * Writes a page that redirects to `address` and that only its owner can read. This keeps the token off the command line,
 * which any user can see.
 */
async function openingPage(profile: string, address: string): Promise<string> {
  await mkdir(profile, { recursive: true, mode: 0o700 })
  const path = join(profile, 'open.html')
  const page = `<!doctype html><meta charset="utf-8"><meta name="referrer" content="no-referrer">
<meta http-equiv="refresh" content="0;url=${address}"><title>TickETCD Box Office</title>\n`
  await writeFile(path, page, { mode: 0o600 })
  return pathToFileURL(path).href
}

function profileFolder(browser: Browser, dataDir: string): string {
  return browser.boxedFolder === undefined
    ? join(dataDir, 'browser')
    : join(browser.boxedFolder, 'TickETCD Box Office', basename(dataDir))
}

function browserArguments(url: string, profile: string, isKiosk: boolean): string[] {
  return [
    `--app=${url}`,
    `--user-data-dir=${profile}`,
    // Ties the window to its menu entry and icon.
    `--class=${programName}`,
    // Without language packs, Chromium would report the computer's language as English.
    `--accept-lang=${Intl.DateTimeFormat().resolvedOptions().locale}`,
    '--disable-features=Translate',
    '--no-first-run',
    '--no-default-browser-check',
    '--disable-background-networking',
    '--disable-component-update',
    '--disable-sync',
    // On a foyer kiosk, gestures must not zoom the page or navigate away from it.
    ...(isKiosk
      ? ['--kiosk', '--disable-pinch', '--overscroll-history-navigation=0']
      : ['--window-size=1440,900']),
    // Chromium refuses to run as root with the sandbox enabled. The second flag suppresses the resulting warning.
    ...(process.getuid?.() === 0 ? ['--no-sandbox', '--test-type'] : []),
  ]
}
