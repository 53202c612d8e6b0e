import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test as base, expect, type Page } from '@playwright/test'
import { build, preview } from 'vite'
import { pageConfig } from '../../electron.vite.config'
import { launchLightBrowser } from '../drivers/browser-host'

interface Gallery {
  page: Page
  /** Opens a state at 1280 by 720, and waits until it shows this text. */
  open(state: string, language: string, shows: string): Promise<void>
  /** The errors that the page has thrown since the last call. */
  errors(): string[]
  close(): Promise<void>
}

/** Builds the gallery and opens it in one window. */
export async function openGallery(): Promise<Gallery> {
  const outDir = await mkdtemp(join(tmpdir(), 'box-office-gallery-'))
  const { root, plugins } = pageConfig()
  const config = {
    root,
    logLevel: 'error',
    build: {
      outDir,
      reportCompressedSize: false,
      rollupOptions: { input: join(root, 'gallery/screen.html') },
    },
  } as const
  await build({ ...config, plugins })
  const server = await preview({
    ...config,
    preview: { host: '127.0.0.1', port: 0, headers: { 'Cache-Control': 'max-age=3600' } },
  })
  const browser = await launchLightBrowser()
  const page = await browser.newPage({ reducedMotion: 'reduce', timezoneId: 'UTC' })
  const errors: string[] = []
  page.on('pageerror', ({ message }) => errors.push(message))
  return {
    page,
    errors: () => errors.splice(0),
    async open(state, language, shows) {
      await page.setViewportSize({ width: 1280, height: 720 })
      await page.emulateMedia({ colorScheme: 'light' })
      await page.goto(
        `${server.resolvedUrls?.local[0]}gallery/screen.html?state=${state}&language=${language}`,
      )
      await expect(page.locator('[data-keys=pressed] body')).toContainText(shows, { timeout: 30_000 })
      await page.evaluate(() => document.fonts.ready)
    },
    async close() {
      await browser.close()
      await server.close()
      await rm(outDir, { recursive: true })
    },
  }
}

export const test = base.extend<object, { gallery: Gallery }>({
  gallery: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a function's fixtures from this pattern.
    async ({}, use) => {
      const gallery = await openGallery()
      await use(gallery)
      await gallery.close()
    },
    { scope: 'worker', timeout: 120_000 },
  ],
})
