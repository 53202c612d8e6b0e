import type { Locator, Page } from '@playwright/test'

/** Presses keys and clicks in a page, and counts both, for tests that limit their number. */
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
