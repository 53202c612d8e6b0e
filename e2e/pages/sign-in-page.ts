import { expect, type Page } from '@playwright/test'

/** Users of the demo venue, by role. */
const demoUsername = { cashier: 'nora', manager: 'aoife', admin: 'fergal' }

export const demoPassword = { cashier: 'quayside', manager: 'saltroad', admin: 'lighthouse' }

export type DemoRole = keyof typeof demoUsername

export class SignInPage {
  constructor(readonly page: Page) {}

  /** Waits until the page is ready for sign-in. */
  async ready(): Promise<void> {
    await expect(this.page.getByRole('button', { name: /^Sign in/ }).first()).toBeVisible({
      timeout: 150_000,
    })
  }

  /** Signs in a demo user through the form. The page stays on the screen given in the URL. */
  async signInAs(role: DemoRole): Promise<void> {
    await this.ready()
    await this.signIn(demoUsername[role], demoPassword[role])
    await expect(this.page.getByRole('navigation', { name: 'Screens' })).toBeVisible({ timeout: 30_000 })
  }

  /** Signs in with the demo bar hidden, so that the screens look as they do in a real venue. */
  async signIn(username: string, password: string): Promise<void> {
    await this.page.evaluate(() => sessionStorage.setItem('ticketcd.demonstration-bar', 'hidden'))
    await this.page.getByLabel('Username').fill(username)
    await this.page.getByLabel('Password').fill(password)
    await this.page.getByRole('button', { name: 'Sign in', exact: false }).last().click()
  }

  async signOut(): Promise<void> {
    await this.page.getByRole('button', { name: 'appearance and sign-out' }).click()
    await this.page.getByRole('menuitem', { name: 'Sign out' }).click()
  }
}
