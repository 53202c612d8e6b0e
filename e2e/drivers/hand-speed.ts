import type { Page } from '@playwright/test'

/** The gap between a practised typist's key presses. The page treats much faster input as a barcode scan. */
const betweenKeysMs = 55

/** The counter takes these keys as typed past a new notice, until the cashier has had time to read it. */
const selling = /^(Enter|F\d+|Alt\+[gi]|Control\+(o|Enter))$/i
const readingMs = 750

/** Slows a page's keyboard to human speed, unless the caller passes its own `delay`. */
export function atHandSpeed(page: Page): Page {
  const { keyboard } = page
  const press = keyboard.press.bind(keyboard)
  const type = keyboard.type.bind(keyboard)
  let last = ''
  keyboard.press = async (key, options) => {
    // The till treats an Enter straight after these keys as accidental. A spec does not pause to read the screen, so
    // press Shift in between. Use `pressTwice` to test an accidental Enter.
    if (key === 'Enter' && ['Enter', 'F9'].includes(last)) await press('Shift')
    if (selling.test(key) && (await page.locator('[role="alert"][aria-label="Notice"]').count()) > 0)
      await (key === 'Enter' ? page.waitForTimeout(readingMs) : press('Shift'))
    last = key
    await press(key, options)
    await page.waitForTimeout(betweenKeysMs)
  }
  keyboard.type = (text, options) => type(text, { delay: betweenKeysMs, ...options })
  return page
}

/** Simulates an accidental double press. */
export const pressTwice = (page: Page, key: string) => pressInOneGo(page, [key, key])

/** Types text without pausing. */
export const typeInOneGo = (page: Page, text: string) => pressInOneGo(page, [...text])

/** Each press has its own timestamp, so a busy computer cannot introduce a pause between them. */
export async function pressInOneGo(page: Page, keys: readonly string[], at?: number): Promise<void> {
  const session = await page.context().newCDPSession(page)
  const begun = at ?? Date.now()
  for (const [n, key] of keys.entries())
    for (const type of ['keyDown', 'keyUp'] as const)
      await session.send('Input.dispatchKeyEvent', {
        type,
        key,
        code: key,
        text: key === 'Enter' ? '\r' : key.length === 1 ? key : '',
        timestamp: (begun + n * betweenKeysMs) / 1_000,
      })
  await session.detach()
}
