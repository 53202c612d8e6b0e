import type { TestDetails } from '@playwright/test'

/**
 * The tags that control when and where a test runs. An untagged test runs in Electron as part of `npm run test:long`. The
 * command `npm run soak` runs every test in both hosts.
 */
const tags = {
  journey: '@journey',
  quick: '@quick',
  bothHosts: '@both-hosts',
  soak: '@soak',
  only: { desktop: '@only-desktop', browser: '@only-browser' },
}

export type HostKind = keyof typeof tags.only

/** A user journey through one capability. `npm test -- <capability>` also runs it. */
export const journey = { tag: tags.journey } satisfies TestDetails

/** One of the few journeys that `npm test` runs: selling, seat availability, revenue charts and cluster health. */
export const mainJourney = { tag: [tags.journey, tags.quick] } satisfies TestDetails

/** A test that `npm run test:long` repeats in the browser host. */
export const inBothHosts = ({ tag = [] }: TestDetails): TestDetails => ({ tag: [tags.bothHosts, tag].flat() })

/** A test that only `npm run soak` runs. */
export const inSoak = { tag: tags.soak } satisfies TestDetails

/** Marks a test that applies to only one host, with the reason. */
export function onlyIn(host: HostKind, reason: string, { tag = [] }: TestDetails = {}): TestDetails {
  return { tag: [tags.only[host], tag].flat(), annotation: { type: `only ${host}`, description: reason } }
}

/** A test that taps the screen. */
export const byTouch = (details?: TestDetails): TestDetails =>
  onlyIn('browser', 'Playwright gives Electron no touch screen', details)

const having = (tag: string) => new RegExp(tag)
const lacking = (...any: string[]) => new RegExp(`^(?!.*(${any.join('|')}))`)

/** The tests that a tier skips. With no tier, as in the soak test, nothing is skipped. */
export function outsideTier(tier: string | undefined, isSecondHost = false): RegExp[] {
  if (tier === 'quick') return [lacking(tags.quick)]
  if (tier === 'journeys') return [lacking(tags.journey)]
  if (tier !== 'long') return []
  // The quick tier has already run the main journeys, but only in the first host.
  return isSecondHost ? [having(tags.soak)] : [having(tags.soak), having(tags.quick)]
}

/** A second host runs only the tests that the first host cannot run, and those tagged for both hosts. */
export function outsideHost(host: HostKind, isSecond: boolean): RegExp[] {
  const ofTheOther = having(tags.only[host === 'desktop' ? 'browser' : 'desktop'])
  return isSecond ? [ofTheOther, lacking(tags.only[host], tags.bothHosts)] : [ofTheOther]
}
