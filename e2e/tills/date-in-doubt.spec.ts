import { expectAccessible } from '../drivers/accessible'
import { eveningShiftMs } from '../drivers/clock'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { SignInPage } from '../pages/sign-in-page'

test(
  'a cashier is warned when the only computer starts five years fast, and an admin confirms the date',
  inSoak,
  async ({ startTill }) => {
    const before = await startTill({ demo: true, nodes: 1 })
    await before.stop()
    const clockShiftMs = eveningShiftMs + 1_826 * 86_400_000
    const { page } = await openCounter(await startTill({ dataDir: before.dataDir, nodes: 1, clockShiftMs }))
    const warning = page.getByRole('status').filter({ hasText: /^Is it really/ })
    await expect(warning).toContainText('ask an admin to confirm it')
    await expect(warning.getByRole('button')).toHaveCount(0)

    const signIn = new SignInPage(page)
    await signIn.signOut()
    await signIn.signInAs('admin')
    await warning.getByRole('button', { name: 'Confirm date' }).click()
    await expect(warning).toContainText('removed for good')
    await expectAccessible(page)
    await warning.getByRole('button', { name: /^Confirm \d/ }).click()
    await expect(warning).toBeHidden()
  },
)
