import { expect, type Locator, type Page } from '@playwright/test'
import { csvOf } from '#shared/halls/files/own/write-csv'
import type { HallPlan } from '#shared/halls/plan'
import type { TillDriver } from '../drivers/till'
import { SignInPage } from './sign-in-page'

export interface EditorPoint {
  x: number
  y: number
}

export class HallEditorPage {
  readonly map: Locator
  readonly panel: Locator
  /** The heading that describes the selection. */
  readonly heading: Locator
  readonly problem: Locator

  constructor(readonly page: Page) {
    this.map = page.getByRole('listbox', { name: 'Seating plan' })
    this.panel = page.getByRole('complementary', { name: 'Selection and tools' })
    this.heading = this.panel.getByRole('heading', { level: 2 })
    this.problem = page.getByRole('status', { name: 'Problems with the plan' })
  }

  /** Presses each key in a space-separated list. */
  async press(keys: string): Promise<void> {
    for (const key of keys.split(' ')) await this.page.keyboard.press(key)
  }

  /** Types into the field that has the focus, and presses Enter. */
  async enter(text: string): Promise<void> {
    await this.page.keyboard.insertText(text)
    await this.press('Enter')
  }

  /** Selects by label, such as `A-E` or `F 12`. */
  async find(typed: string): Promise<void> {
    await this.press('f')
    await expect(this.page.getByLabel('Select by row and seat')).toBeFocused()
    await this.enter(typed)
  }

  /** A seat in the cursor's row. */
  seat(label: string): Locator {
    return this.map.getByRole('option', { name: `seat ${label},` })
  }

  /** The position in the window of a seat in the cursor's row. */
  async spotOf(label: string): Promise<EditorPoint> {
    const { x = 0, y = 0, width = 0, height = 0 } = (await this.seat(label).boundingBox()) ?? {}
    return { x: x + width / 2, y: y + height / 2 }
  }

  async drag(from: EditorPoint, to: EditorPoint): Promise<void> {
    const { mouse } = this.page
    await mouse.move(from.x, from.y)
    await mouse.down()
    await mouse.move(to.x, to.y, { steps: 3 })
    await mouse.up()
  }

  /** Imports `plan` as a file. */
  async import(plan: HallPlan): Promise<void> {
    await this.press('Alt+i')
    const file = { name: 'plan.csv', mimeType: 'text/csv', buffer: Buffer.from(csvOf(plan, '.')) }
    await this.page.locator('input[type=file]:not([accept^=image])').setInputFiles(file)
    await expect(this.problem).toContainText('No problems found', { timeout: 60_000 })
    await this.press('Control+Enter')
    await expect(this.map).toBeVisible({ timeout: 60_000 })
  }
}

/** Opens a window on a demo till, and starts editing a new hall's empty plan. */
export async function openNewHall(till: TillDriver, name: string): Promise<HallEditorPage> {
  const page = await till.openWindow()
  // With reduced motion the map moves instantly, so measured seat positions stay valid.
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await new SignInPage(page).signInAs('manager')
  await page.getByRole('link', { name: 'Manage' }).click()
  await page.getByRole('link', { name: 'Halls' }).click()
  const field = page.getByLabel('Hall name')
  const newHall = page.getByRole('button', { name: 'New hall' })
  await field.or(newHall).first().waitFor()
  if (!(await field.isVisible())) await newHall.click()
  await field.fill(name)
  for (const takesSeats of await page.getByRole('checkbox').all()) await takesSeats.uncheck()
  await field.press('Enter')
  await page.getByLabel('Description of the hall').press('Escape')
  const editor = new HallEditorPage(page)
  await expect(editor.map).toBeFocused()
  return editor
}
