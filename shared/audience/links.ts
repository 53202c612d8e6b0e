/*
 * Paths to append to the kiosk's address in links. They use a query string so that the page stays at the root, where its
 * files are.
 */

/** Opens one event's page. */
export const eventPath = (eventId: string): string => `/?event=${encodeURIComponent(eventId)}`

/** Opens the customer's purchases, after signing in. */
export const accountPath = '/?account'
