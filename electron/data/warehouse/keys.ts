import { keyspace } from '../keyspace'
import { type FactSource, tellings } from './facts/rows'

export const erasedKey = keyspace.config.erased.key()

/** Whether the key has a bearing on the venue's business days or currency. */
export const isOfVenue = (key: string) =>
  key.startsWith(keyspace.venue.prefix()) ||
  [keyspace.config.venue.key(), keyspace.config.region.key()].includes(key)

export function tellingOf(key: string): FactSource | undefined {
  return tellings.get(key.slice(0, key.indexOf(':')))
}

export const affectsReports = (key: string) =>
  tellingOf(key) !== undefined || key === erasedKey || isOfVenue(key)
