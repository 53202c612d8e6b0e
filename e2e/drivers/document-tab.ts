import { expect, type Page } from '@playwright/test'

/** Expects `act` to open a document in a new tab. A browser without a viewer for it downloads what the tab was given. */
export async function expectDocumentTab(page: Page, act: () => Promise<unknown>): Promise<void> {
  let downloaded: string | undefined
  page.once('download', download => (downloaded = download.url()))
  const [tab] = await Promise.all([page.waitForEvent('popup'), act()])
  await expect.poll(() => downloaded ?? tab.url()).toMatch(/^blob:/)
  await tab.close()
}
