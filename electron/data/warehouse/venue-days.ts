import { businessDays, usualDayStart, type VenueMoment } from '#shared/base/business-day'
import { currencyOfCountry } from '#shared/base/countries'
import type { Connection } from '../../cluster/etcd/model'
import { keyspace, prefixEnd } from '../keyspace'

/** How this venue maps instants to business days. `name` identifies the rule; rows made by another rule are rebuilt. */
export interface VenueCalendar {
  name: string
  timeZone: string
  momentOf(at: number): VenueMoment
  /** The currency in the venue's settings, or else that of its country. */
  currency: string | undefined
  /** The first day of the week, if the venue has chosen a country. */
  firstDay?: number | undefined
}

/** The stored settings that a calendar is made from. */
export interface CalendarSettings extends Omit<VenueCalendar, 'name' | 'momentOf'> {
  businessDayStartsAt: string
}

export const calendarOf = ({ businessDayStartsAt, ...settings }: CalendarSettings): VenueCalendar => ({
  ...settings,
  name: `${settings.timeZone} ${businessDayStartsAt}`,
  momentOf: businessDays(settings.timeZone, businessDayStartsAt),
})

export const venueDays = async (connection: Connection, revision?: number) =>
  calendarOf(await readCalendarSettings(connection, revision))

/** Uses the venue's time zone, or UTC if the cluster has no venue yet. */
export async function readCalendarSettings(
  connection: Connection,
  revision?: number,
): Promise<CalendarSettings> {
  const chosen = await connection.get(keyspace.config.venue.key(), { revision })
  const prefix = keyspace.venue.prefix()
  const { kvs } = await connection.range(prefix, prefixEnd(prefix), { revision })
  const venues = kvs.flatMap(kv => {
    const venue = keyspace.venue.decode(kv.value)
    return venue.ok ? [venue.value] : []
  })
  const setting = chosen && keyspace.config.venue.decode(chosen.value)
  const named = setting?.ok ? venues.find(({ venueId }) => venueId === setting.value.venueId) : undefined
  const { timeZone = 'UTC', businessDayStartsAt = usualDayStart } = named ?? venues[0] ?? {}
  const stored = await connection.get(keyspace.config.region.key(), { revision })
  const decoded = stored && keyspace.config.region.decode(stored.value)
  const region = decoded?.ok ? decoded.value : undefined
  return {
    timeZone,
    businessDayStartsAt,
    currency: (setting?.ok && setting.value.currency) || currencyOfCountry(region?.country),
    firstDay: region?.firstDay,
  }
}
