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
 * @returns {Promise<string | undefined>} undefined if there is none, or if another browser is configured
 */
export async function ensureHeadlessShell() {
  const name = 'chromium-headless-shell'
  if (process.env.TICKETCD_BROWSER) return undefined
  if (!findProgram([name]) && mayInstall()) await installDebian(name)
  return findProgram([name])
}

/** The packages that provide Electron's shared libraries, each with one library used to detect whether it is installed. */
const electronLibraries = {
  'libgtk-3-0': 'libgtk-3.so',
  libnss3: 'libnss3.so',
  libgbm1: 'libgbm.so',
  libasound2: 'libasound.so',
}

/** A display for Electron's windows, a tool to send keys to their dialogs, and a PDF text extractor. */
const desktopPrograms = { xvfb: 'Xvfb', xdotool: 'xdotool', 'poppler-utils': 'pdftotext' }

/** As root on Debian, installs the dependencies of Electron and of the window and document tests. */
export async function ensureDesktopPrograms() {
  if (process.platform !== 'linux') return
  const { output } = await capture('/sbin/ldconfig', ['--print-cache'])
  const missing = [
    ...Object.entries(desktopPrograms).filter(([, program]) => !findProgram([program])),
    ...Object.entries(electronLibraries).filter(([, library]) => !output.includes(library)),
  ]
  if (missing.length > 0) await installDebian(...missing.map(([name]) => name))
}

function findChromium() {
  const named = process.env.TICKETCD_BROWSER
  if (named) return named
  return findProgram(names) ?? elsewhere[process.platform]?.find(existsSync)
}
