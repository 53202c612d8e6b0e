import type { TestDetails } from '@playwright/test'

/**
 * Says when a test runs. A test without any of these runs with `npm run test:long`, in Electron. `npm run soak` runs
 * every test in both hosts. A project of playwright.config.ts reads the tags.
 */
type Host = 'desktop' | 'browser'

/** A journey: `npm test` runs it, in Electron. */
export const journey = { tag: '@journey' } satisfies TestDetails

/** A journey that `npm test` runs in the browser host too. */
export const journeyInBothHosts = { tag: ['@journey', '@both-hosts'] } satisfies TestDetails

/** A test that has no meaning in the other host, and why. */
export function onlyIn(host: Host, reason: string, { tag }: TestDetails = {}): TestDetails {
  return {
    tag: [`@only-${host}`, ...[tag ?? []].flat()],
    annotation: { type: `only ${host}`, description: reason },
  }
}
