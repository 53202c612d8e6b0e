import { type Browser, chromium, type Page } from '@playwright/test'
import { findBrowser } from '../../../hosts/browser/find-browser'
import { CommandFailure } from '../../../hosts/cli/command'

/** Launches an empty headless Chromium; both sides of the bench use it. */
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

/** The page globals used here; this folder is compiled without DOM types. */
interface PageWorld {
  document: { querySelectorAll(selector: string): Iterable<{ textContent: string; click(): void }> }
}

/** Runs in the page. */
function elementIn([selector, text]: readonly [selector: string, text: string]) {
  const { document } = globalThis as unknown as PageWorld
  return [...document.querySelectorAll(selector)].find(element => element.textContent.includes(text))
}

/** Polls on every frame for the first match, because Playwright's locators slow to two checks per second after a while. */
export async function shown(page: Page, selector: string, text: string): Promise<void> {
  await page.waitForFunction(elementIn, [selector, text] as const)
}

/** Waits for the element and clicks it immediately. */
export async function press(page: Page, selector: string, text: string): Promise<void> {
  const element = await page.waitForFunction(elementIn, [selector, text] as const)
  await element.evaluate(found => found?.click())
}
