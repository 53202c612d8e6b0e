import type { ImportedShop, ShopEvent } from '../../../../services/imports/file/shop'

const eventsShown = 50

/** Lists a file's event dates and its first and last purchase dates, each alongside how it was interpreted. */
export function datesAsRead({ events, sales }: ImportedShop, timeZone: string): string[] {
  const day = new Intl.DateTimeFormat('en-GB', { timeZone, dateStyle: 'long' })
  const time = new Intl.DateTimeFormat('en-GB', { timeZone, timeStyle: 'short' })
  const read = ({ text, atMs, hasTime }: ShopEvent['date']) =>
    `"${text}" is ${day.format(atMs)}${hasTime ? `, ${time.format(atMs)}` : ''}`
  const placesOf = ({ offers }: ShopEvent) =>
    [...offers.values()]
      .map(({ name, sold, total_quantity }) => `; ${name}: ${sold} of ${total_quantity} sold`)
      .join('')
  const bought = sales.flatMap(({ purchase }) => purchase?.date ?? []).sort((a, b) => a.atMs - b.atMs)
  return [
    ...events.slice(0, eventsShown).map(event => `${event.name}: ${read(event.date)}${placesOf(event)}`),
    ...(events.length > eventsShown ? [`And ${events.length - eventsShown} more.`] : []),
    ...bought.slice(0, 1).map(date => `First purchase: ${read(date)}`),
    ...bought
      .slice(1)
      .slice(-1)
      .map(date => `Last purchase: ${read(date)}`),
  ].map(line => `  ${line}`)
}
