import { defineConfig } from '@playwright/test'

const gallery = '**/looks/*.spec.ts'

/** The same specs in both hosts. Each worker has its own till and its own embedded cluster. */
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
  // Tracing takes a third of a test's time, so only retries are traced.
  use: { trace: 'on-first-retry' },
  projects: [
    // The gallery needs no host. It is the longest file, so it begins first.
    { name: 'gallery', testMatch: gallery },
    { name: 'desktop', testIgnore: gallery, grepInvert: /@only-browser/, metadata: { host: 'desktop' } },
    { name: 'browser-host', testIgnore: gallery, grepInvert: /@only-desktop/, metadata: { host: 'browser' } },
  ],
})
