import type { Locator, Page } from '@playwright/test'

/** Sends key presses and clicks to a page and counts them, for tests with an input budget. */
export function countKeys(page: Page) {
  let pressed = 0
  return {
    async press(...keys: string[]) {
      for (const key of keys) {
        pressed++
        await page.keyboard.press(key)
      }
    },
    async click(target: Locator) {
      pressed++
      await target.click()
    },
    get pressed() {
      return pressed
    },
  }
}
