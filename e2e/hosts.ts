import type { TestDetails } from '@playwright/test'

/**
 * The tags that say when and where a test runs. A test without any runs with `npm run test:long`, in Electron.
 * `npm run soak` runs every test in both hosts.
 */
const tags = {
  journey: '@journey',
  quick: '@quick',
  bothHosts: '@both-hosts',
  soak: '@soak',
  only: { desktop: '@only-desktop', browser: '@only-browser' },
}

export type HostKind = keyof typeof tags.only

/** A journey through a capability: `npm test -- <capability>` runs it too. */
export const journey = { tag: tags.journey } satisfies TestDetails

/** One of the few journeys that `npm test` runs: selling, seat availability, revenue charts and cluster health. */
export const mainJourney = { tag: [tags.journey, tags.quick] } satisfies TestDetails

/** A test that `npm run test:long` repeats in the browser host. */
export const inBothHosts = ({ tag = [] }: TestDetails): TestDetails => ({ tag: [tags.bothHosts, tag].flat() })

/** A test that only `npm run soak` runs. */
export const inSoak = { tag: tags.soak } satisfies TestDetails

/** A test that has no meaning in the other host, and why. */
export function onlyIn(host: HostKind, reason: string, { tag = [] }: TestDetails = {}): TestDetails {
  return { tag: [tags.only[host], tag].flat(), annotation: { type: `only ${host}`, description: reason } }
}

/** A test that taps the screen. */
export const byTouch = (details?: TestDetails): TestDetails =>
  onlyIn('browser', 'Playwright gives Electron no touch screen', details)

const having = (tag: string) => new RegExp(tag)
const lacking = (...any: string[]) => new RegExp(`^(?!.*(${any.join('|')}))`)

/** The tests that a tier leaves out. Without a tier, as in the soak, none is left out. */
export function outsideTier(tier: string | undefined, isSecondHost = false): RegExp[] {
  if (tier === 'quick') return [lacking(tags.quick)]
  if (tier === 'journeys') return [lacking(tags.journey)]
  if (tier !== 'long') return []
  // The quick tier has run the main journeys, but only in the first host.
  return isSecondHost ? [having(tags.soak)] : [having(tags.soak), having(tags.quick)]
}

/** The tests that a host leaves out. A second host runs only what the first cannot, and the tests for both. */
export function outsideHost(host: HostKind, isSecond: boolean): RegExp[] {
  const ofTheOther = having(tags.only[host === 'desktop' ? 'browser' : 'desktop'])
  return isSecond ? [ofTheOther, lacking(tags.only[host], tags.bothHosts)] : [ofTheOther]
}
