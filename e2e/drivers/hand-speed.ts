import type { Page } from '@playwright/test'

/** The gap between a practised typist's keys. The page takes much faster keys for a barcode scanner. */
const betweenKeysMs = 55

/** Slows a page's keyboard to human speed, unless the caller passes its own `delay`. */
export function atHandSpeed(page: Page): Page {
  const { keyboard } = page
  const press = keyboard.press.bind(keyboard)
  const type = keyboard.type.bind(keyboard)
  keyboard.press = async (key, options) => {
    await press(key, options)
    await page.waitForTimeout(betweenKeysMs)
  }
  keyboard.type = (text, options) => type(text, { delay: betweenKeysMs, ...options })
  return page
}
