import type { TestDetails } from '@playwright/test'

/**
 * The tags that say when and where a test runs. A test without any runs with `npm run test:long`, in Electron.
 * `npm run soak` runs every test in both hosts.
 */
const tags = {
  journey: '@journey',
  bothHosts: '@both-hosts',
  soak: '@soak',
  only: { desktop: '@only-desktop', browser: '@only-browser' },
}

export type Host = keyof typeof tags.only

/** A journey: `npm test` runs it, in Electron. */
export const journey = { tag: tags.journey } satisfies TestDetails

/** A journey that `npm test` runs in the browser host too. */
export const journeyInBothHosts = { tag: [tags.journey, tags.bothHosts] } satisfies TestDetails

/** A test that only `npm run soak` runs. */
export const inSoak = { tag: tags.soak } satisfies TestDetails

/** A test that has no meaning in the other host, and why. */
export function onlyIn(host: Host, reason: string, { tag = [] }: TestDetails = {}): TestDetails {
  return { tag: [tags.only[host], tag].flat(), annotation: { type: `only ${host}`, description: reason } }
}

/** A test that taps the screen. */
export const byTouch = (details?: TestDetails): TestDetails =>
  onlyIn('browser', 'Playwright gives Electron no touch screen', details)

const having = (tag: string) => new RegExp(tag)
const lacking = (...any: string[]) => new RegExp(`^(?!.*(${any.join('|')}))`)

/** The tests that a tier leaves out. Without a tier, as in the soak, none is left out. */
export function outsideTier(tier: string | undefined): RegExp[] {
  if (tier === 'quick') return [lacking(tags.journey)]
  return tier === 'long' ? [having(tags.journey), having(tags.soak)] : []
}

/** The tests that a host leaves out. A second host runs only what the first cannot, and the journeys for both. */
export function outsideHost(host: Host, isSecond: boolean): RegExp[] {
  const ofTheOther = having(tags.only[host === 'desktop' ? 'browser' : 'desktop'])
  return isSecond ? [ofTheOther, lacking(tags.only[host], tags.bothHosts)] : [ofTheOther]
}
