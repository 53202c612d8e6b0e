import { useEvents } from '../../stores/events'
import { useTerminal } from '../../stores/terminal'
import { terminal } from '../../transport'
import { dayAndTime } from '../../ui/dates'
import type { Finder } from '../../ui/finder'
import { counterPath, orderPath, personPath } from '../../ui/paths'
import { refundedOf, statusWords } from '../../ui/status-tag'
import { commonText, formatMoney, paletteText } from '../../ui/text'

/** Enough results of one kind to choose from; typing more narrows the search. */
const mostOfAKind = 6

const timeZone = () => useTerminal.getState().welcome?.timeZone ?? 'UTC'
const when = (instant: string) => dayAndTime(instant, Date.now(), timeZone())

/** Asks once for a text, however many finders show parts of the answer. */
function askedOnce<Answer>(ask: (text: string, signal: AbortSignal) => Promise<Answer>) {
  let latest: { text: string; signal: AbortSignal; answer: Promise<Answer> } | undefined
  return (text: string, signal: AbortSignal) => {
    if (latest?.text !== text || latest.signal !== signal)
      latest = { text, signal, answer: ask(text, signal) }
    return latest.answer
  }
}

const searchOrders = askedOnce((text, signal) =>
  terminal.orders.find({ of: { by: 'text', text } }, { signal }),
)
const searchEvents = askedOnce((text, signal) =>
  terminal.events.search({ text, limit: 3 * mostOfAKind }, { signal }),
)

/** Finds either the orders that await payment and collection or all others, each under the name used to ask for it. */
const orders = (heading: string, isOpen: boolean): Finder => ({
  heading,
  screen: '/orders',
  async find(text, signal) {
    const { rows } = await searchOrders(text, signal)
    return rows
      .filter(({ status }) => (status === 'reserved') === isOpen)
      .slice(0, mostOfAKind)
      .map(row => {
        const {
          orderId,
          number,
          status,
          buyer,
          customerName,
          events: [event],
          totalMinor,
          currency,
        } = row
        const refunded = refundedOf(row)
        const name = customerName ?? buyer?.name
        const sum = formatMoney(row.toPayMinor ?? totalMinor, currency)
        return {
          id: orderId,
          title: name ?? number,
          detail: [event && when(event.eventStart), event?.eventName, name && number]
            .filter(Boolean)
            .join(' · '),
          aside: isOpen
            ? paletteText.reserved(sum)
            : status === 'sold' && !refunded
              ? sum
              : `${sum} · ${statusWords(status, refunded)}`,
          path: orderPath(orderId),
        }
      })
  },
})

/** Finds events by name, or else by description, in which case it shows the matching words. */
const events = (heading: string, isNamed: boolean): Finder => ({
  heading,
  screen: '/counter',
  async find(text, signal) {
    const { eventIds, why } = await searchEvents(text, signal)
    const { byId } = useEvents.getState()
    return eventIds
      .filter(eventId => (why[eventId] === undefined) === isNamed)
      .slice(0, mostOfAKind)
      .flatMap(eventId => {
        const event = byId.get(eventId)
        if (!event) return []
        const detail = [why[eventId], when(event.start), commonText.placesLeft(event.left)]
        return [
          {
            id: eventId,
            title: event.name,
            detail: detail.filter(Boolean).join(' · '),
            path: counterPath(eventId),
          },
        ]
      })
  },
})

const customers: Finder = {
  heading: paletteText.customers,
  screen: '/people',
  async find(text, signal) {
    const found = await terminal.customers.find({ text, limit: mostOfAKind }, { signal })
    return found.customers.map(({ username, name, email, phone }) => ({
      id: username,
      title: name,
      detail: email ?? phone ?? '',
      path: personPath(username),
    }))
  },
}

/**
 * All finders, in the palette's order. Reservations come first: a typed surname usually belongs to a customer who has
 * come to collect one.
 */
export const finders: readonly Finder[] = [
  orders(paletteText.reservations, true),
  events(paletteText.events, true),
  orders(paletteText.orders, false),
  events(paletteText.mentions, false),
  customers,
]
