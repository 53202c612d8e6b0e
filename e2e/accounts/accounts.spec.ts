import { newId } from '#shared/base/ids'
import {
  account,
  hasMailServers,
  needsMailServers,
  startMailServer,
} from '../../electron/tools/testing/mail-server'
import { expectAccessible } from '../drivers/accessible'
import { secondLine } from '../drivers/second-line'
import { expect, test } from '../fixtures'
import { byTouch, inSoak } from '../hosts'
import { AudiencePage } from '../pages/audience-page'
import { demoPassword } from '../pages/sign-in-page'

test(
  'on a phone, a customer views their codes, reloads, joins a waiting list and signs back in',
  byTouch(inSoak),
  async ({ startTill }) => {
    test.skip(!hasMailServers, needsMailServers)
    await using server = await startMailServer()
    const till = await startTill({ demo: true, nodes: 1 })
    const page = await till.openWindow({ hasTouch: true, viewport: { width: 390, height: 844 } })
    const { terminal: staff, close } = await secondLine(till, page)
    await expect(() => staff.session.signIn({ username: 'fergal', password: demoPassword.admin })).toPass()
    await staff.mail.setServer({ operationId: newId(), server: server.settings, password: account.password })
    const settings = { reach: 'computer', port: 0, servesApi: false, servesWindow: true } as const
    const { addresses } = await staff.venueServer.set({ operationId: newId(), settings })
    await close()

    const email = 'vera@example.test'
    const visitor = {
      'First name': 'Mira',
      'Last name': 'Okafor',
      'Email address': email,
      Password: 'a long evening',
    }
    const read = new Set<string | undefined>()
    async function nextCode() {
      const unread = async () => (await server.received(email)).find(({ subject }) => !read.has(subject))
      await expect.poll(unread, { timeout: 30_000 }).toBeDefined()
      const letter = await unread()
      read.add(letter?.subject)
      expect(JSON.stringify(letter)).not.toContain('Okafor')
      return /\d{4} \d{4}/.exec(letter?.text ?? '')?.[0] ?? ''
    }
    const phone = new AudiencePage(page)
    const list = page.getByRole('region', { name: 'Waiting list' })
    await page.goto(addresses[0] ?? '')
    await phone.open('Declan Roche')
    await phone.touch('Join the waiting list')
    await phone.send('New here?', visitor)
    await expect(phone.heading).toHaveText('Check your email')
    await page.reload()
    await phone.send('Confirm your address', { Code: await nextCode() })
    await phone.touch('Join the waiting list')
    await expect(list).toContainText('on the list, waiting for 2 tickets')
    await phone.touch('Notify me')
    await expect(phone.button('Notify me')).toHaveAttribute('aria-pressed', 'true')
    await expect(page.getByLabel('When to notify me')).toHaveCount(0)

    for (const key of ['Account', 'Sign out', 'Sign in']) await phone.touch(key)
    await phone.send('New here?', visitor)
    await expect(page.getByLabel('New password')).toHaveValue(visitor.Password)
    await page.reload()
    await phone.touch('Send again')
    await expect(page.getByRole('alert').first()).toContainText('try again in 1 minute')
    await expectAccessible(page)
    expect(await phone.smallTargets()).toEqual([])
    await phone.send('Set your password', { Code: await nextCode(), 'New password': 'another evening' })

    for (const key of ['Sign out', 'Sign in', 'Forgot your password?']) await phone.touch(key)
    await phone.send('Forgot your password?', { 'Email address': email })
    await phone.send('Set your password', { Code: await nextCode(), 'New password': 'a third evening' })
    await phone.choose('Profile')
    await phone.send('Change password', { Current: 'a third evening', New: visitor.Password })
    await expect(page.getByText('Your password has been changed,')).toBeVisible()
    await phone.choose('Notifications')
    for (const key of ['Leave the waiting list', 'Yes, give it up']) await phone.touch(key)
    await expect(page.getByRole('heading', { name: 'Waiting list' })).toHaveCount(0)
  },
)
