import { expect } from '@playwright/test'
import { test } from './gallery'

test('choosing a cluster says which computers will stop, and is sent only once it is confirmed', async ({
  gallery: { page, open },
}) => {
  await open('second-cluster/counter', 'en', 'This venue is also running separately on T01 (office-pc)')
  await expect(page.getByRole('button', { name: /^Sales status: Tell an admin/ })).toBeVisible()
  await page.getByRole('button', { name: 'Choose which to keep…' }).click()
  await page.getByRole('radio', { name: 'Keep this cluster' }).check()
  await expect(page.getByText('T01 (office-pc) and T03 (foyer-pc) will stop selling')).toBeVisible()
  await page.getByLabel('Admin’s username').fill('aoife')
  await page.getByLabel('Password').fill('not hers')
  const answer = page.getByText('The username or password is incorrect.')
  for (const key of ['Enter', 'Enter']) await page.keyboard.press(key)
  await expect(page.getByText(/^Stop selling on T01/)).toBeVisible()
  await expect(answer).toBeHidden()
  await page.keyboard.press('Alt+y')
  await expect(answer).toBeVisible()
  await page.getByRole('button', { name: 'Back' }).click()
  await expect(page.getByRole('link', { name: 'Counter' })).toBeVisible()
})

test('a restore beside the running venue needs the override as well as the typed word', async ({
  gallery: { page, open },
}) => {
  await open('restore/still-running', 'en', 'This venue is still running on Office')
  await page.getByLabel('Type “restore” to confirm').fill('restore')
  const restore = page.getByRole('button', { name: 'Restore', exact: true })
  await expect(restore).toBeDisabled()
  await page.getByLabel(/^Restore anyway/).check()
  await expect(restore).toBeEnabled()
})
