import type { Page } from '@playwright/test'
import { demoPassword } from '../pages/sign-in-page'
import { secondLine } from './second-line'
import type { TillDriver } from './till'

/**
 * Opens an invitation on 127.0.0.1 (an option that the page does not offer), so that nothing is sent over the network.
 * @returns the code shown on the Tills page, which is open
 */
export async function inviteOnLoopback(
  till: TillDriver,
  page: Page,
  { keepsData = false } = {},
): Promise<string> {
  const line = await secondLine(till, page)
  await line.terminal.session.signIn({ username: 'fergal', password: demoPassword.admin })
  await line.terminal.invitations.invite({ address: '127.0.0.1', keepsData })
  await line.close()
  return (await page.getByRole('status', { name: 'Code' }).textContent()) ?? ''
}
