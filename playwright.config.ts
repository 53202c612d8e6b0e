import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { defineConfig } from '@playwright/test'
import { type HostKind, outsideHost, outsideTier } from './e2e/hosts'

// Tests serve phones, customers and API clients on loopback only.
process.env.TICKETCD_SERVE_AT = '127.0.0.1'
// Only the computers of a simulated site broadcast, inside their network namespaces.
process.env.TICKETCD_DISCOVERY = 'off'

const gallery = '**/looks/*.spec.ts'

/** The `npm test` and `npm run test:long` scripts set the tier, and choose which host runs most of its tests. */
const { TICKETCD_TIER: tier, TICKETCD_FIRST_HOST: firstHost } = process.env

/** Playwright loads every spec before it filters by tag, which takes half as long as running the main journeys. */
function specsWithMainJourneys(): string[] {
  const folder = join(import.meta.dirname, 'e2e')
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter(file => file.endsWith('.spec.ts'))
    .filter(file => /\bmainJourney\b/.test(readFileSync(join(folder, file), 'utf8')))
    .map(file => file.replaceAll('\\', '/'))
}

const isSecond = (host: HostKind) => (firstHost ?? host) !== host

const inHost = (name: string, host: HostKind) => ({
  name,
  testIgnore: gallery,
  grepInvert: [...outsideTier(tier, isSecond(host)), ...outsideHost(host, isSecond(host))],
  metadata: { host },
})

/** The same specs run in both hosts. Each worker has its own till and embedded cluster. */
export default defineConfig({
  testDir: './e2e',
  testMatch: tier === 'quick' ? specsWithMainJourneys() : '**/*.spec.ts',
  outputDir: './test-results',
  // A worker keeps one processor busy, except while waiting for a lease or a deadline. A third worker uses that idle
  // time.
  workers: 3,
  // A passing test never waits for either timeout, so both are generous enough for a busy computer.
  timeout: 180_000,
  expect: {
    timeout: 30_000,
    toHaveScreenshot: {
      // Each platform renders text differently, so screenshots are stored per platform. A platform may have none.
      pathTemplate: '{testDir}/looks/{platform}/{arg}{ext}',
      animations: 'disabled',
      // A figure that updates every second covers 0.04% of a window, whereas making a button four pixels taller changes
      // 1% or more.
      maxDiffPixelRatio: 0.005,
    },
  },
  forbidOnly: process.env.CI !== undefined,
  reporter: 'list',
  projects: [
    // The gallery needs no host. It is the slowest file, so it starts first.
    { name: 'gallery', testMatch: gallery, grepInvert: outsideTier(tier) },
    inHost('desktop', 'desktop'),
    inHost('browser-host', 'browser'),
  ],
})
