import type { ShopRecordValue } from './shapes'
import type { AskShopQuestion, ShopEvent, ShopFilePosition, ShopOffer, ShopSale, ShopUser } from './shop'

/** Finds the user and event that a line refers to, or raises a question about the line. */
export type ShopLookup = (
  where: ShopFilePosition,
  oldName: string,
  oldId: string,
) => { user: ShopUser; event: ShopEvent } | undefined

/**
 * The valid purchases, in file order. If the file counts more tickets as sold, they get a sale without a buyer. This
 * makes the revenue match TickETCD's and stops those places from being sold again.
 */
export function salesOf(
  purchases: readonly { where: ShopFilePosition; parts: string[]; value: ShopRecordValue<'purchase'> }[],
  events: readonly ShopEvent[],
  known: ShopLookup,
  ask: AskShopQuestion,
): ShopSale[] {
  const bought = purchases.flatMap(({ where, parts: [oldName = '', oldId = ''], value }) => {
    const both = value.length > 0 && known(where, oldName, oldId)
    return both ? accepted(where, value, both, ask) : []
  })
  return [...bought, ...events.flatMap(event => unexplained(event, ask))]
}

/** Accepts either all of a line's purchases or none. */
function accepted(
  where: ShopFilePosition,
  purchases: ShopRecordValue<'purchase'>,
  { user: buyer, event }: { user: ShopUser; event: ShopEvent },
  ask: AskShopQuestion,
): ShopSale[] {
  const refused: (...question: [id: 'unknown-type' | 'oversold', text: string]) => ShopSale[] = (
    id,
    text,
  ) => {
    ask(where, id, `${text} The line is left out.`)
    return []
  }
  const sold = new Map<ShopOffer, number>()
  const sales: ShopSale[] = []
  for (const [n, { date, tickets: wanted }] of purchases.entries()) {
    const tickets: ShopSale['tickets'] = []
    for (const { type, quantity } of wanted.filter(({ quantity }) => quantity > 0)) {
      // TickETCD's new event form writes the type in lower case.
      const offer = event.offers.get(type) ?? event.offers.get(type.toLowerCase())
      if (!offer) return refused('unknown-type', `The event has no ticket type "${type}".`)
      const count = (sold.get(offer) ?? offer.sold) + quantity
      if (count > offer.total_quantity)
        return refused('oversold', `It makes ${count} sold of the ${offer.total_quantity} tickets "${type}".`)
      sold.set(offer, count)
      tickets.push({ offer, quantity })
    }
    if (tickets.length > 0) sales.push({ event, tickets, purchase: { where, buyer, date, n } })
  }
  for (const [offer, count] of sold) offer.sold = count
  return sales
}

function unexplained(event: ShopEvent, ask: AskShopQuestion): ShopSale[] {
  const offers = [...event.offers.values()]
  const left = offers.reduce((sum, offer) => sum + offer.current_quantity, 0)
  if ((event.current_quantity ?? left) !== left)
    ask(
      event.where,
      'count',
      `It says ${event.current_quantity} left, and its ticket types ${left}. They count.`,
    )
  const tickets: ShopSale['tickets'] = []
  for (const offer of offers) {
    const { where, total_quantity: total, current_quantity: current, sold } = offer
    if (total - sold === current) continue
    const quantity = Math.max(0, total - Math.max(0, current) - sold)
    const outcome = quantity > 0 ? `${quantity} more count as sold, without a buyer.` : 'The purchases count.'
    const text = `It says ${current} of ${total} left, and the purchases leave ${total - sold}. ${outcome}`
    ask(where, current < 0 ? 'oversold' : 'count', text)
    if (quantity > 0) tickets.push({ offer, quantity })
    offer.sold += quantity
  }
  return tickets.length > 0 ? [{ event, tickets }] : []
}
