import { savedFile } from '../drivers/saved-file'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { SignInPage } from '../pages/sign-in-page'

test(
  'a manager pastes a hall, answers the prompt, exports the hall and reimports it',
  inSoak,
  async ({ till }) => {
    const page = await till.openWindow()
    const hall = 'Αίθουσα Β'
    const choose = async (name: string, content: string) => {
      const chooser = page.waitForEvent('filechooser')
      await expect(page.getByRole('button', { name: 'Choose a file' })).toBeFocused()
      await page.keyboard.press('Control+o')
      await (await chooser).setFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(content) })
    }
    await new SignInPage(page).signInAs('manager')
    await page.getByRole('link', { name: 'Manage' }).click()
    await page.getByRole('link', { name: 'Halls' }).click()
    const name = page.getByRole('textbox', { name: 'Hall name' })
    const newHall = page.getByRole('button', { name: 'New hall' })
    // Another spec in this worker may have created a hall.
    await expect(name.or(newHall).first()).toBeVisible()
    if (!(await name.isVisible())) await newHall.click()
    await name.fill(hall)
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: 'Import' }).click()

    await choose('plan.csv', '%PDF-1.7')
    await expect(page.getByRole('alert')).toContainText('This is a PDF')

    await page.evaluate(() => {
      const clipboardData = new DataTransfer()
      clipboardData.setData('text/plain', 'Row\tFirst\tLast\tType\nA\t1\t9\tRV\nB\t1\t9\tSofa\nC\tone\t9')
      document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
    })
    await expect(page.getByText('18 seats in 1 section')).toBeVisible()
    await expect(page.getByText('Line 4: “one” is not a whole number.')).toBeVisible()
    await page.getByLabel('Which numbers are used in between?').selectOption('Every other number')
    await expect(page.getByRole('button', { name: 'Use this plan' })).toBeDisabled()
    await page.getByLabel('5 seats are marked “Sofa”').selectOption('A price zone')
    await expect(page.getByText('Capacity 10. 1 part of the file will not be imported.')).toBeVisible()
    await page.keyboard.press('Control+Enter')

    await page.getByRole('button', { name: 'Export' }).click()
    const saved = await savedFile(page, () => page.getByRole('menuitem', { name: 'CSV' }).click())
    expect(saved.name).toMatch(/^plan-αιθουσα-β.*\.csv$/)
    await page.getByRole('button', { name: 'Import' }).click()
    await choose('barn.csv', saved.bytes.toString())
    await expect(
      page.getByText('Compared with the current plan, 10 seats are kept, 0 are removed and 0 are new.'),
    ).toBeVisible()
    await page.close()
  },
)
