import { existsSync } from 'node:fs'
import { capture } from './child.mjs'
import { findProgram, installDebian, mayInstall } from './debian.mjs'

const names = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'microsoft-edge']
const elsewhere = {
  darwin: [
    '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
    '/Applications/Chromium.app/Contents/MacOS/Chromium',
    '/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge',
  ],
  win32: [
    'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
    'C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe',
  ],
}

/**
 * Finds the browser for the end-to-end tests. As root on Debian, installs it if it is missing.
 *
 * @returns {Promise<string | undefined>} undefined if there is none, after printing the command that installs it
 */
export async function ensureChromium() {
  return findChromium() ?? ((await installDebian('chromium')) ? findChromium() : undefined)
}

/**
 * Finds Chromium's headless shell, in which the end-to-end tests run faster. As root on Debian, installs it.
 *
 * @returns {Promise<string | undefined>} undefined if there is none, or if another browser is named
 */
export async function ensureHeadlessShell() {
  const name = 'chromium-headless-shell'
  if (process.env.TICKETCD_BROWSER) return undefined
  if (!findProgram([name]) && mayInstall()) await installDebian(name)
  return findProgram([name])
}

/** As root on Debian, installs a display for Electron's windows, the library of their frames, and keys for their dialogs. */
export async function ensureDesktopPrograms() {
  if (process.platform !== 'linux') return
  const { output } = await capture('/sbin/ldconfig', ['--print-cache'])
  const missing = [
    !findProgram(['Xvfb']) && 'xvfb',
    !output.includes('libgtk-3.so') && 'libgtk-3-0',
    !findProgram(['xdotool']) && 'xdotool',
  ].filter(Boolean)
  if (missing.length > 0) await installDebian(...missing)
}

/** As root on Debian, installs the reader of PDFs. Without it, the tests that copy a document's text are skipped. */
export async function ensurePdfReader() {
  if (!findProgram(['pdftotext'])) await installDebian('poppler-utils')
}

function findChromium() {
  const named = process.env.TICKETCD_BROWSER
  if (named) return named
  return findProgram(names) ?? elsewhere[process.platform]?.find(existsSync)
}
