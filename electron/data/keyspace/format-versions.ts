import type { Format } from './aggregate'

/**
 * What each level of a venue allows. A release that stores something which the release before would misread adds a level
 * here, and gives its number to the kinds concerned as their `version` (docs/reference/formats.md).
 */
export const formatVersions = {
  first: 1,
  /** The audit trail identifies people by username only. */
  trailWithoutNames: 2,
  /** Wheelchair places instead of seats; more than eight prices; prices for a party or from a number of tickets. */
  ownHalls: 3,
  /** Orders with articles, gift cards or deposits. */
  goods: 4,
  /** Card refunds that wait for the cashier; changed reservations; notes on orders; reversed movements; steps without a supervisor; donations and season tickets. */
  changes: 5,
}

/** The highest level that this release knows. */
export const releaseFormatVersion = Math.max(...Object.values(formatVersions))

/** For a till's record and ledger: the shape stays, but `v` rises with the venue's level, which stops older tills. */
export const risesWithVenue: Format<unknown> = { version: releaseFormatVersion, downgrade: stored => stored }
