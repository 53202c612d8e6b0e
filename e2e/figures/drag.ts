import { type Browser, expect } from '@playwright/test'
import { gridPlan } from '#shared/testing/grid-plan'
import { launchBrowser, startBrowserTill } from '../drivers/browser-host'
import { atHandSpeed } from '../drivers/hand-speed'
import { temporaryDataDir } from '../drivers/till'
import { type HallEditorPage, openNewHall } from '../pages/hall-editor-page'
import type { Figure } from './figure'
import { quantile } from './statistics'
import { scriptByFrame, traced } from './trace'

/** Twenty sections of 2,500 seats. */
const venue = gridPlan({ sections: 20, rows: 50, seats: 50 })
const movesOfDrag = 90
const drags = 5
/** Long enough for the page to render, validate and save an edit. */
const restMs = 3_000

/** Drags sections of a 50,000-seat venue in the editor, at a till with its own cluster. */
export async function measureDrag(say: (line: string) => void): Promise<Figure[]> {
  const browser = await launchBrowser()
  const folder = await temporaryDataDir()
  const till = await startBrowserTill(browser, folder.dataDir, { demo: true, nodes: 1 })
  try {
    const editor = await openNewHall(till, 'Arena')
    atHandSpeed(editor.page)
    await editor.import(venue)
    // A trace records a frame only if the page requests one.
    await editor.page.evaluate(
      () =>
        void (async () => {
          for (;;) await new Promise(requestAnimationFrame)
        })(),
    )
    const all = []
    for (let n = 0; n < drags; n++) {
      say(`drag ${n + 1} of ${drags}`)
      all.push(await dragOnce(browser, editor, `Section ${11 + n}`))
    }
    const frames = all.flatMap(drag => drag.frames)
    const drops = all.map(drag => drag.drop)
    return [
      {
        what: 'script a frame while 2,500 of 50,000 seats are dragged, median',
        goal: 16,
        seen: quantile(frames, 0.5),
        unit: 'ms',
      },
      { what: `… 99 % of ${frames.length} frames`, goal: 16, seen: quantile(frames, 0.99), unit: 'ms' },
      { what: '… the longest frame', goal: 16, seen: quantile(frames, 1), unit: 'ms' },
      {
        what: 'the longest frame after the drop, median',
        goal: Number.NaN,
        seen: quantile(drops, 0.5),
        unit: 'ms',
      },
    ]
  } finally {
    await browser.close()
    await till.stop()
    await folder.remove()
  }
}

/** Drags an unselected section, so that the measurement includes the frame in which it is selected. */
async function dragOnce(browser: Browser, editor: HallEditorPage, section: string) {
  const { page } = editor
  await editor.find(section)
  await editor.press('Escape')
  await page.waitForTimeout(restMs)
  const from = await editor.spotOf('25')
  await page.mouse.move(from.x, from.y)
  const dragging = await traced(
    browser,
    page,
    async () => {
      await page.mouse.down()
      for (let n = 1; n <= movesOfDrag; n++) await page.mouse.move(from.x, from.y + n)
    },
    'script',
  )
  const dropping = await traced(
    browser,
    page,
    async () => {
      await page.mouse.up()
      await page.waitForTimeout(restMs)
    },
    'script',
  )
  await expect(editor.heading).toHaveText(`2,500 seats in ${section}`)
  expect((await editor.spotOf('25')).y).not.toBe(from.y)
  return { frames: scriptByFrame(dragging), drop: quantile(scriptByFrame(dropping), 1) }
}
