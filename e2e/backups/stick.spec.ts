import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { SignInPage } from '../pages/sign-in-page'

const anotherDisk = '/dev/shm'
const patiently = { timeout: 90_000 }

test(
  'an off-site backup is encrypted, and a new computer restores it with the key',
  inSoak,
  async ({ startTill }) => {
    test.skip(!existsSync(anotherDisk), 'needs a second file system as the stick')
    test.slow()
    const stick = mkdtempSync(join(anotherDisk, 'stick-'))
    try {
      const burnt = await startTill({ demo: true, nodes: 1 })
      const office = await burnt.openWindow()
      await new SignInPage(office).signInAs('admin')
      await office.getByRole('link', { name: 'Cluster' }).click()
      await office.getByRole('link', { name: 'Backups' }).click()
      for (const [path, answer] of [
        [burnt.dataDir, 'is on this computer’s internal disk'],
        [stick, 'Eject the USB drive'],
      ] as const) {
        await office.getByLabel('USB drive path').fill(path)
        await office.keyboard.press('Enter')
        await expect(office.getByText(answer)).toBeVisible(patiently)
      }
      const key = await office.getByText(/^(\d{5}-){5}\d{5}$/).innerText()
      await office.getByRole('link', { name: 'Health' }).click()
      await expect(office.getByText(/Last off-site backup: today/)).toBeVisible()
      await burnt.kill()
      const file = join(stick, readdirSync(stick).join())
      const whole = readFileSync(file)
      expect(whole.includes('Night Freight')).toBe(false)

      const page = await (await startTill({ nodes: 1 })).openWindow()
      await page.getByRole('button', { name: 'Restore a backup…' }).click()
      await page.getByLabel('Folder or file').fill(stick)
      await page.keyboard.press('Enter')
      await page.getByRole('button', { name: /^Choose the backup from/ }).click()
      for (const [typed, bytes, answer] of [
        ['12345', whole, 'This key does not match'],
        [key, whole.subarray(0, 200_000), 'damaged'],
        [key.replaceAll('-', ' '), whole, 'Backup of “The Weighhouse”'],
      ] as const) {
        writeFileSync(file, bytes)
        await page.getByLabel('Encryption key').fill(typed)
        await page.keyboard.press('Enter')
        await expect(page.getByText(answer)).toBeVisible(patiently)
      }
      await page.getByLabel('Type “restore” to confirm').fill('restore')
      await page.keyboard.press('Enter')
      await expect(page.getByRole('button', { name: 'Show remaining tasks' })).toBeVisible(patiently)
    } finally {
      rmSync(stick, { recursive: true })
    }
  },
)
