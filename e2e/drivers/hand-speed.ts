import type { Page } from '@playwright/test'

/** The gap between a practised typist's keys. The page takes much faster keys for a barcode scanner. */
const betweenKeysMs = 55

/** Slows a page's keyboard to human speed, unless the caller passes its own `delay`. */
export function atHandSpeed(page: Page): Page {
  const { keyboard } = page
  const press = keyboard.press.bind(keyboard)
  const type = keyboard.type.bind(keyboard)
  let last = ''
  keyboard.press = async (key, options) => {
    // The till takes an Enter at once after these for a slip, and a spec needs no time to read. `pressTwice` makes that slip.
    if (key === 'Enter' && ['Enter', 'F9'].includes(last)) await press('Shift')
    last = key
    await press(key, options)
    await page.waitForTimeout(betweenKeysMs)
  }
  keyboard.type = (text, options) => type(text, { delay: betweenKeysMs, ...options })
  return page
}

/** A finger that bounces. Each press carries its own time, so a busy computer cannot make two separate presses of it. */
export async function pressTwice(page: Page, key: string): Promise<void> {
  const session = await page.context().newCDPSession(page)
  const begun = Date.now()
  for (const afterMs of [0, betweenKeysMs])
    for (const type of ['keyDown', 'keyUp'] as const)
      await session.send('Input.dispatchKeyEvent', {
        type,
        key,
        code: key,
        text: key === 'Enter' ? '\r' : '',
        timestamp: (begun + afterMs) / 1_000,
      })
  await session.detach()
}
