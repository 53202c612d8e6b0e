import { createORPCClient } from '@orpc/client'
import { RPCLink } from '@orpc/client/fetch'
import type { Locator, Page, TestDetails } from '@playwright/test'
import type { TerminalClient } from '#shared/contract/index'
import type { ShopClient } from '#shared/shop/contract'
import { shopPaths, visitHeader } from '#shared/shop/paths'
import { readRunning } from '../../electron/cluster/data-folder/index'
import { openWindow } from '../../electron/tools/testing/window'
import { temporaryDataDir } from '../drivers/till'
import { test as base, expect } from '../fixtures'
import { onlyIn } from '../hosts'
import { demoPassword } from '../pages/sign-in-page'

export interface Shop {
  url: string
  /** An admin's connection to the till. */
  staff: TerminalClient
}

export const inBrowser = (details: TestDetails) =>
  onlyIn('browser', 'customers open the shop in a browser', details)

/** A worker's tests share one demo venue, and each has a phone of its own. */
export const test = base.extend<{ phone: Page }, { shop: Shop }>({
  shop: [
    async ({ launch, demoFolder }, use) => {
      const { dataDir, remove } = (await demoFolder.lend()) ?? (await temporaryDataDir())
      const till = await launch({ dataDir, demo: true, nodes: 1 })
      const { terminal: staff, close } = await openWindow((await readRunning(dataDir))?.address ?? '')
      await expect(() => staff.session.signIn({ username: 'fergal', password: demoPassword.admin })).toPass()
      const { url } = await staff.onlineShop.open({ inSystemBrowser: false })
      await use({ url, staff })
      await close()
      await till.stop()
      await remove()
    },
    { scope: 'worker', timeout: 180_000 },
  ],
  phone: async ({ engine, shop }, use) => {
    if (!engine) throw new Error('The shop’s tests run in the browser host')
    const viewport = { width: 390, height: 844 }
    const context = await engine.newContext({
      baseURL: shop.url,
      viewport,
      hasTouch: true,
      reducedMotion: 'reduce',
    })
    const errors: Error[] = []
    context.on('weberror', failure => errors.push(failure.error()))
    await use(await context.newPage())
    expect(errors).toEqual([])
  },
})

/** Reaches a control with the Tab key, and presses `key` on it. */
export async function byKeyboard(control: Locator, key = 'Enter'): Promise<void> {
  const { keyboard } = control.page()
  await expect(control).toBeVisible()
  for (let n = 0; n < 80 && !(await control.evaluate(own => own === document.activeElement)); n++)
    await keyboard.press('Tab')
  await expect(control).toBeFocused()
  await keyboard.press(key)
}

/** Calls the shop without a page, as the visitor with this key. */
export const visitor = (url: string, key: string = crypto.randomUUID()): ShopClient =>
  createORPCClient(new RPCLink({ url: url + shopPaths.calls, headers: { [visitHeader]: key } }))

export const heading = (page: Page) => page.getByRole('heading', { level: 1 })
export const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name })
export const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name })
