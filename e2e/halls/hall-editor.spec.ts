import { expectAccessible } from '../drivers/accessible'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openNewHall } from '../pages/hall-editor-page'

test(
  'a manager draws a hall with keyboard and mouse, and each edit is one undo step',
  inSoak,
  async ({ startTill }) => {
    const editor = await openNewHall(await startTill({ demo: true, nodes: 1 }), 'Studio')
    const { page, panel, heading, problem } = editor

    await test.step('the keyboard draws a stage, rows and an aisle', async () => {
      await editor.press('w')
      await expect(page.getByRole('alert').filter({ hasText: 'Select seats first.' })).toBeVisible()
      await editor.press('b Enter r Enter a Enter')
      await expect(problem).toHaveText('Capacity 80. No problems found.')
      await editor.find('Stalls')
      await editor.press('l')
      await panel.getByLabel('Seat numbers').selectOption('odd-left')
      await editor.press('Escape')
      const [left, right, next] = [
        await editor.spotOf('1'),
        await editor.spotOf('2'),
        await editor.spotOf('4'),
      ]
      expect(right.x - left.x).toBeGreaterThan(2 * (next.x - right.x))
    })

    await test.step('the keyboard assigns zones, companion seats and holds to the selection', async () => {
      await editor.find('A-B')
      await editor.press('z')
      await editor.enter('standard')
      await expect(panel).toContainText('This name is already in use.')
      await editor.press('Control+a')
      await editor.enter('<b>Front</b>')
      await editor.press('Home h')
      await expect(editor.seat('15')).toHaveAccessibleName(
        'Stalls, row A, seat 15, Held: House, <b>Front</b>',
      )
      await editor.press('ArrowDown w Escape')
      await expect(problem).toContainText('1 wheelchair space has no companion seat: Stalls, row B, seat 15.')
      await editor.press('e Shift+ArrowRight w')
      await expect(editor.seat('13')).toHaveAccessibleName(/Companion seat/)
      await expectAccessible(page)
    })

    await test.step('a dragged seat lands where it is dropped, and a rectangle selects', async () => {
      const [from, to] = [await editor.spotOf('16'), await editor.spotOf('14')]
      await editor.drag(from, to)
      await expect(problem).toContainText('2 seats overlap')
      await editor.press('Control+z')
      await expect(problem).toHaveText('Capacity 80. No problems found.')
      await editor.drag({ x: from.x + 150, y: from.y - 5 }, { x: to.x - 5, y: to.y + 5 })
      await expect(heading).toHaveText('2 seats in Stalls, row B')
      await editor.press('Delete')
      await expect(problem).toHaveText('Capacity 78. No problems found.')
    })

    await test.step('a pillar and a sound desk replace seats, and a caption can be typed immediately', async () => {
      await editor.find('D 9')
      await editor.press('Shift+P Enter')
      await expect(problem).toHaveText('Capacity 77. No problems found.')
      await editor.find('E 1')
      await editor.press('Shift+ArrowLeft Shift+ArrowLeft Shift+ArrowLeft Shift+D Enter')
      await expect(problem).toHaveText('Capacity 73. No problems found.')
      await editor.press('Shift+T Enter')
      await editor.enter('To the bar')
      await editor.press('Escape')
      await expect(panel).toContainText(/Pillar.*Sound desk.*To the bar/)
    })

    await test.step('an image can be used as a background, and other files are rejected', async () => {
      const bring = (buffer: Buffer) =>
        page.locator('input[type=file]').setInputFiles({ name: 'plan.png', mimeType: 'image/png', buffer })
      await bring(Buffer.from('no picture'))
      await expect(page.getByText('This file cannot be read as a picture.')).toBeVisible()
      await bring(await page.screenshot())
      await expect(heading).toHaveText('Picture for tracing')
      await expect(page.locator('svg image')).toBeVisible()
      await editor.press('Control+Enter')
      await expect(page.getByText('Version 1 has been published.')).toBeVisible()
    })
  },
)
