import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { mayMount } from '../../electron/tools/testing/hanging-disk'
import { makeUsbDrive } from '../../electron/tools/testing/usb-drive'
import { appOf, systemDialogs } from '../drivers/electron-main'
import { testFolder } from '../drivers/saved-file'
import type { TillDriver } from '../drivers/till'
import { expect, test } from '../fixtures'
import { inSoak, onlyIn } from '../hosts'
import { SignInPage } from '../pages/sign-in-page'

const goTo = (page: Page, path: string) => page.evaluate(path => location.assign(`#${path}`), path)
const browse = { name: 'Browse…' }

async function openBackups(till: TillDriver): Promise<Page> {
  const page = await till.openWindow()
  await new SignInPage(page).signInAs('admin')
  await goTo(page, '/cluster/backups')
  return page
}

test(
  'every folder and file setting offers the system picker',
  onlyIn('desktop', 'a browser cannot name a path', inSoak),
  async ({ startTill }) => {
    const page = await openBackups(await startTill({ demo: true, nodes: 1 }))
    const dialogs = await systemDialogs(appOf(page))
    const folder = await testFolder('Kasse, 100% Μάουρα-')
    async function pick(label: string, dialog: RegExp, path?: string) {
      const field = page.getByLabel(label, { exact: true })
      await field.locator('..').getByRole('button', browse).click()
      await dialogs.answer(dialog, path)
      await expect(field).toBeFocused()
      await expect(field).toHaveValue(path ?? /backups$/)
    }

    // The picker opens at the current folder. Cancelling the picker leaves the folder unchanged.
    await pick('Folder', /^openDirectory .*backups$/)
    await pick('Folder', /^openDirectory/, folder)
    await page.keyboard.press('Enter')
    const save = page.getByRole('button', { name: 'Save', exact: true })
    await expect(save).toBeDisabled()
    await expect(save).not.toHaveAttribute('aria-busy')
    await page.getByRole('button', { name: 'Back up and verify now' }).click()
    await expect
      .poll(() => readdirSync(folder), { timeout: 90_000 })
      .toContainEqual(expect.stringMatching(/\.db\.json$/))
    await pick('USB drive path', /^openDirectory/, folder)

    await goTo(page, '/manage/settings/till')
    await pick('Folder', /^openDirectory$/, folder)
    await goTo(page, '/cluster/tills')
    await pick('Update source', /^openDirectory$/, folder)
    await goTo(page, '/admin/programs')
    await page.getByLabel('Who can connect').selectOption('computer')
    await pick('Certificate file (PEM)', /^openFile$/, join(folder, 'till.crt'))
    await pick('Private key file (PEM)', /^openFile$/, join(folder, 'till.key'))

    await goTo(page, '/cluster/backups')
    await page.getByRole('button', { name: 'Restore a backup…' }).click()
    const choices = page.getByRole('button', { name: /^Choose the backup from/ })
    await expect(choices).toHaveCount(1)
    await pick('Folder or file', /^openDirectory .*Μάουρα/, await testFolder('empty-'))
    await expect(choices).toHaveCount(0)
  },
)

test(
  'a typed path may be quoted, and is rejected unless it is an absolute path for this system',
  onlyIn('browser', 'the desktop reads a typed path in the same way', inSoak),
  async ({ till, startTill }) => {
    const page = await openBackups(await startTill({ endpoints: till.endpoints }))
    const field = page.getByLabel('Folder', { exact: true })
    const folder = join(await testFolder('typed-'), 'Box office')
    const foreign = process.platform === 'win32' ? '/media/anna/STICK' : 'E:\\Backups'
    for (const [typed, answer] of [
      [foreign, `“${foreign}” is a path for another operating system.`],
      ['"Backups"', '“Backups” is not a full path.'],
      [join(folder, 'backups'), `The folder ${folder} does not exist.`],
    ] as const) {
      await field.fill(typed)
      await field.press('Enter')
      await expect(page.getByText(answer)).toBeVisible()
    }
    expect(existsSync(foreign)).toBe(false)
    await expect(page.getByRole('button', browse)).toHaveCount(0)
    await field.fill(`"${folder}"`)
    await field.press('Enter')
    await expect(field).toHaveValue(folder)
    expect(existsSync(folder)).toBe(true)
  },
)

test(
  'a USB drive is listed while it is plugged in, and can store a backup',
  inSoak,
  async ({ startTill }) => {
    test.skip(!mayMount, 'only root can mount a drive')
    using drive = makeUsbDrive()
    const page = await openBackups(await startTill({ demo: true, nodes: 1 }))
    const listed = page.getByRole('radio', { name: drive.path })
    await page.getByLabel('USB drive path').fill('')
    await expect(listed).toBeHidden()
    drive.plugIn()
    await listed.check()
    await expect(listed).toHaveAccessibleName(/ \d+(\.\d+)?\sMB free$/)
    await page.getByRole('button', { name: 'Save to USB drive' }).click()
    await expect(page.getByText('Eject the USB drive')).toBeVisible({ timeout: 90_000 })
    expect(readdirSync(drive.path)).toContainEqual(expect.stringMatching(/\.db\.age$/))
    drive.pullOut()
    await expect(listed).toBeHidden()
  },
)

test(
  'a restore waits for the backup folder’s drive to be connected',
  onlyIn('browser', 'the desktop shows the same page', inSoak),
  async ({ startTill }) => {
    test.skip(!mayMount, 'only root can mount a drive')
    using drive = makeUsbDrive()
    drive.plugIn()
    const page = await openBackups(await startTill({ demo: true, nodes: 1 }))
    const field = page.getByLabel('Folder', { exact: true })
    // The quotes disappear once the folder is saved.
    await field.fill(`"${drive.path}"`)
    await field.press('Enter')
    await expect(field).toHaveValue(drive.path)
    drive.pullOut()
    await page.getByRole('button', { name: 'Restore a backup…' }).click()
    await expect(page.getByLabel('Folder or file')).toBeVisible()
    await expect(page.getByText('was disconnected')).toBeVisible()
    drive.plugIn()
    await page.getByRole('button', { name: 'Show', exact: true }).click()
    await expect(page.getByLabel('Folder or file')).toHaveValue(drive.path)
  },
)
