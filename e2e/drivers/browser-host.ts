import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { type Browser, type BrowserContext, chromium } from '@playwright/test'
import { nodeOptionsFor, shiftClock, shiftOf } from './clock'
import { flagsOf, type TillDriver, type TillDriverOptions, usualViewport } from './till'

const ownScript = join(import.meta.dirname, '..', '..', 'out', 'main', 'host.js')
const installed = ['/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome']
const headlessShell = '/usr/bin/chromium-headless-shell'

/** Chromium loads internal pages for each window, for example for the address bar. They cost nearly as much as our page. */
const offForSpeed = [
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'PreloadTopChromeWebUI',
  'InitialWebUI',
  'WebUIReloadButton',
  'SpareRendererForSitePerProcess',
]

/** Our `--disable-features` overrides Playwright's, so Playwright's list is repeated here. */
const offByPlaywright = [
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsUpgrades',
  'HttpsFirstBalancedModeAutoEnable',
  'LensOverlay',
  'MediaRouter',
  'PaintHolding',
  'ThirdPartyStoragePartitioning',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'TcpPortRandomizationWin',
  'OptimizationHints',
  'NetworkTimeServiceQuerying',
  'AimEnabled',
  'PreconnectToSearch',
  'msForceBrowserSignIn',
  'msEdgeUpdateLaunchServicesPreferredVersion',
]

/** Launches the system's Chromium if it is installed, and otherwise the one that Playwright downloaded. */
export const launchBrowser = (): Promise<Browser> => launchFirstOf(installed)

/**
 * Like `launchBrowser`, but prefers Chromium's headless shell. This is the same engine without the browser UI, and it
 * needs a third less work to open a page. Measurements use the full browser, as real users do.
 */
export const launchLightBrowser = (): Promise<Browser> => launchFirstOf([headlessShell, ...installed])

function launchFirstOf(programs: string[]): Promise<Browser> {
  const executablePath = process.env.TICKETCD_BROWSER ?? programs.find(path => existsSync(path))
  return chromium.launch({
    ...(executablePath && { executablePath }),
    // Chromium's sandbox does not work when running as root.
    chromiumSandbox: process.getuid?.() !== 0,
    args: [
      `--disable-features=${[...offByPlaywright, ...offForSpeed]}`,
      ...['--disable-background-networking', '--disable-component-update', '--disable-sync'],
      // Render text identically wherever the same fonts are installed, regardless of desktop settings.
      ...['--font-render-hinting=none', '--disable-lcd-text'],
    ],
  })
}

/** Starts the built browser host without opening a window. Its windows are pages in `browser`. */
export async function startBrowserTill(
  browser: Browser,
  dataDir: string,
  options: TillDriverOptions,
): Promise<TillDriver> {
  const { now, isAttended = false, hostScript = ownScript } = options
  const shiftMs = shiftOf(options)
  const headless = isAttended ? [] : ['--headless']
  const child = spawn(process.execPath, [hostScript, ...headless, ...flagsOf(dataDir, options)], {
    stdio: ['ignore', 'pipe', 'pipe'],
    // Without a display, the host prints the page's URL instead of opening a window.
    env: {
      ...process.env,
      TICKETCD_DISCOVERY: 'off',
      ...options.env,
      ...(shiftMs && { NODE_OPTIONS: nodeOptionsFor(shiftMs) }),
      ...(isAttended && { DISPLAY: '', WAYLAND_DISPLAY: '' }),
    },
  })
  const { url, endpoints } = await announced(child)
  const ended = once(child, 'exit')
  const contexts: BrowserContext[] = []
  return {
    dataDir,
    endpoints,
    pid: child.pid ?? 0,
    async openWindow(window) {
      const context = await browser.newContext({ viewport: usualViewport, locale: 'en-GB', ...window })
      contexts.push(context)
      const page = await context.newPage()
      if (now !== undefined) await page.clock.setFixedTime(now)
      else if (shiftMs) await context.addInitScript(shiftClock, shiftMs)
      await page.goto(url)
      return page
    },
    async closeWindows() {
      for (const context of contexts.splice(0)) await context.close()
    },
    async stop() {
      child.kill('SIGTERM')
      await ended
    },
    // Signals to an exited process are ignored, so `stop` after `kill` is a no-op.
    async kill() {
      child.kill('SIGKILL')
      await ended
    },
  }
}

/** Reads the host's first line of output. If the host exits without printing it, the error includes its stderr. */
async function announced(child: ChildProcess): Promise<{ url: string; endpoints: string[] }> {
  let said = ''
  child.stderr?.on('data', (bytes: Buffer) => {
    said += bytes.toString()
  })
  if (!child.stdout) throw new Error('the host has no stdout')
  const lines = createInterface({ input: child.stdout })
  const [line] = await Promise.race([
    once(lines, 'line'),
    once(child, 'exit').then(([status]) => {
      throw new Error(`the host ended with ${String(status)}: ${said}`)
    }),
  ])
  const text = String(line)
  return text.startsWith('{') ? JSON.parse(text) : { url: text, endpoints: [] }
}
