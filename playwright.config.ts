import { defineConfig } from '@playwright/test'
import { electronRuntime } from './e2e/drivers/electron-runtime'

if (!electronRuntime()) {
  process.stderr.write(
    "NOTE: Electron's runtime is not installed here, so the specs run on the browser host only. " +
      'Where it can be downloaded, `npx install-electron` adds the project "desktop".\n',
  )
}

const gallery = '**/looks/*.spec.ts'

/** The same specs on both hosts. Each worker has its own terminal and its own embedded cluster. */
export default defineConfig({
  testDir: './e2e',
  testMatch: '**/*.spec.ts',
  outputDir: './test-results',
  // A worker keeps one processor busy, except while it waits for a lease or a deadline. The third uses that time.
  workers: 3,
  timeout: 60_000,
  expect: {
    timeout: 10_000,
    toHaveScreenshot: {
      // Each platform renders text differently, so each has its own screenshots, if any were recorded there.
      pathTemplate: '{testDir}/looks/{platform}/{arg}{ext}',
      animations: 'disabled',
      // A figure that updates every second covers 0.04 % of a window; a button four pixels taller changes 1 % or more.
      maxDiffPixelRatio: 0.005,
    },
  },
  forbidOnly: process.env.CI !== undefined,
  reporter: 'list',
  // Tracing takes a third of a test's time, so only retries are traced. `npm test` retries a failed test once.
  use: { trace: 'on-first-retry' },
  projects: [
    // The gallery needs no host. It is the longest file, so it begins first.
    { name: 'gallery', testMatch: gallery },
    { name: 'browser-host', testIgnore: gallery, metadata: { host: 'browser' } },
    ...(electronRuntime() ? [{ name: 'desktop', testIgnore: gallery, metadata: { host: 'desktop' } }] : []),
  ],
})
