import { setTimeout as pause } from 'node:timers/promises'
import { type Browser, chromium } from '@playwright/test'
import { findBrowser } from '../../../hosts/browser/find-browser'
import { CommandFailure } from '../../../hosts/cli/command'
import { inpMsOf, watchInteractions } from './interactions'
import { admin } from './venue'

export function launchBrowser(): Promise<Browser> {
  const executablePath = findBrowser()?.path
  if (executablePath === undefined)
    throw new CommandFailure('This bench needs a Chromium, Chrome or Edge; TICKETCD_BROWSER may name one.')
  return chromium.launch({
    executablePath,
    // Chromium's sandbox does not run as root.
    chromiumSandbox: process.getuid?.() !== 0,
    args: ['--disable-background-networking', '--disable-component-update', '--disable-sync'],
  })
}

/** Loads the shop's first page. @returns the files that it needs, and the bytes of everything but pictures as sent */
export async function firstPage(browser: Browser, url: string) {
  // Only this bench's visitors know Caddy's certificate authority.
  const page = await browser.newPage({ ignoreHTTPSErrors: true, viewport: { width: 390, height: 844 } })
  const loading: Promise<{ path: string[]; bytes: number }>[] = []
  page.on('requestfinished', request => {
    if (request.resourceType() === 'image') return
    const path = request.method() === 'GET' ? [new URL(request.url()).pathname] : []
    loading.push(request.sizes().then(({ responseBodySize: bytes }) => ({ path, bytes })))
  })
  await page.goto(url, { waitUntil: 'networkidle' })
  const loaded = await Promise.all(loading)
  await page.close()
  return {
    paths: loaded.flatMap(({ path }) => path),
    bytes: loaded.reduce((sum, { bytes }) => sum + bytes, 0),
  }
}

const betweenSalesMs = 1_500

/** Opens the performance at the counter. @returns a function that sells pairs until `over`, and gives the cashier's INP */
export async function openCounter(browser: Browser, address: string) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } })
  await page.goto(address)
  await page.getByLabel('Username').fill(admin.username)
  await page.getByLabel('Password').fill(admin.password)
  await page.keyboard.press('Enter')
  await page.getByRole('option', { name: /An Evening/ }).click()
  await page.getByRole('heading', { level: 1, name: 'An Evening' }).waitFor()
  async function sell() {
    for (const key of ['Escape', 'F1', 'F1', 'Enter']) await page.keyboard.press(key, { delay: 100 })
    await pause(betweenSalesMs)
  }
  // The first sale loads code.
  await sell()
  await watchInteractions(page)
  return async (over: AbortSignal): Promise<number> => {
    while (!over.aborted) await sell()
    return inpMsOf(page)
  }
}
