import { timeZoneNow } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { dayAndTime, venueNow } from '../../../ui/dates'
import { askedOnce, type Finder, mostOfAKind } from '../../../ui/finder'
import { foundOrderPath, orderPath } from '../../../ui/paths'
import { isCancelledByFile, refundedOf, statusWords } from '../../../ui/status-tag'
import { formatMoney, paletteText } from '../../../ui/text'
import { missingText, ordersText } from '../../../ui/text/later'
import { search } from './finding'

const searchOrders = askedOnce((text, signal) =>
  terminal.orders.find({ of: { by: 'text', text } }, { signal }),
)

/**
 * Finds either the orders awaiting payment and collection, or all other orders. Each is listed under the name that the
 * customer would give. If some are left out, a last entry opens the full search.
 */
const orders =
  (isOpen: boolean): Finder['find'] =>
  async (text, signal) => {
    const { rows, isIncomplete } = await searchOrders(text, signal)
    const own = rows.filter(({ status }) => (status === 'reserved') === isOpen)
    const listed = own.slice(0, mostOfAKind).map(row => {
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
        detail: [
          event && dayAndTime(event.eventStart, venueNow(), timeZoneNow()),
          event?.eventName,
          name && number,
        ]
          .filter(Boolean)
          .join(' · '),
        aside: isOpen
          ? paletteText.reserved(sum)
          : status === 'sold' && !refunded
            ? sum
            : `${sum} · ${isCancelledByFile(row) ? ordersText.cancelledByFile : statusWords(status, refunded)}`,
        path: foundOrderPath(row, text),
      }
    })
    const all = { id: 'all', title: ordersText.showAll, path: '/orders', onOpened: () => search(text, {}) }
    return own.length > (isIncomplete ? 0 : mostOfAKind) ? [...listed, all] : listed
  }

export const reservations = orders(true)
export const otherOrders: Finder['find'] = async (text, signal) => {
  const [{ missing = [] }, others] = await Promise.all([
    searchOrders(text, signal),
    orders(false)(text, signal),
  ])
  return [
    ...missing.map(({ orderId, number }) => ({
      id: orderId,
      title: number,
      detail: missingText.order(number),
      path: orderPath(orderId),
    })),
    ...others,
  ]
}
