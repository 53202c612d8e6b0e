import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import type { CounterPage } from '../pages/counter-page'

const sizes = [
  { width: 960, height: 600 },
  { width: 1280, height: 720 },
  { width: 1920, height: 1080 },
  { width: 3840, height: 2160 },
]

/**
 * Expects the tender panel to fit in the window without scrolling, with buttons large enough for a finger, no truncated
 * amount or time, and at most one blue button.
 */
async function expectWholeTender({ page, tender }: CounterPage): Promise<void> {
  const size = page.viewportSize()
  const box = await tender.boundingBox()
  expect((box?.y ?? 0) + (box?.height ?? 0)).toBeLessThanOrEqual(size?.height ?? 0)
  expect((box?.x ?? 0) + (box?.width ?? 0)).toBeLessThanOrEqual(size?.width ?? 0)
  const { hidden, small } = await tender.evaluate(element => ({
    hidden: element.scrollHeight - element.clientHeight,
    small: [...element.querySelectorAll('button:not([disabled])')]
      .filter(button => button.checkVisibility() && button.getBoundingClientRect().height < 44)
      .map(button => button.textContent),
  }))
  expect({ hidden, small }).toEqual({ hidden: 0, small: [] })
  expect(await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth)).toBe(0)
  expect(await page.evaluate(cutFigures)).toEqual([])
  expect(await page.locator('button.bg-accent-fill:visible').count()).toBeLessThanOrEqual(1)
}

/** Runs in the page. Finds the lines whose first amount or time is truncated with an ellipsis. */
function cutFigures(): string[] {
  return [...document.querySelectorAll('.truncate')].flatMap(line =>
    [...line.childNodes].flatMap(text => {
      const figure = text instanceof Text && /€[\d,.]+|\d\d:\d\d/.exec(text.data)
      if (!figure) return []
      const range = new Range()
      range.setStart(text, figure.index)
      range.setEnd(text, figure.index + figure[0].length)
      return range.getBoundingClientRect().right > line.getBoundingClientRect().right + 1
        ? [figure.input]
        : []
    }),
  )
}

test(
  'from 960 by 600 to 4K, every tender form is fully visible beside a long basket',
  inSoak,
  async ({ counter }) => {
    const { page } = counter
    await counter.openEvent('Night Freight')
    for (const key of ['F1', ...'200', 'Enter']) await page.keyboard.press(key)
    await counter.orderNumber()
    for (let price = 1; price <= 8; price++) await page.keyboard.press(`F${price}`)
    await page.keyboard.press('ArrowDown')
    for (let price = 1; price <= 8; price++) await page.keyboard.press(`F${price}`)
    await expect(counter.basket.getByRole('heading', { level: 2 })).toHaveText('16 tickets')
    for (const size of sizes) {
      await page.setViewportSize(size)
      await expectWholeTender(counter)
      for (const form of ['F10', 'Alt+g', 'Control+Enter', 'Alt+i', 'Alt+v', 'Alt+p', 'Control+ArrowDown']) {
        await page.keyboard.press(form)
        await expectWholeTender(counter)
        await page.keyboard.press('Escape')
      }
    }
  },
)
