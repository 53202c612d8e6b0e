import { personKey } from '#shared/customers/surname'
import type { Fate } from '#shared/imports/contract'
import type { Entry } from '#shared/imports/entries'
import type { OldTicket } from '#shared/orders/old-ticket'
import { phoneEnd } from '../../../customers'
import { customerShelf } from '../customers'
import { once } from '../once'
import { isFromFiles, type Occasion, type Turn } from '../shelf'
import type { Known } from './orders'

type Sold = Entry<'tickets'>

/** The customers that the rows of a list of tickets name. They are read only if a row names one. */
export function openBuyers(occasion: Occasion) {
  const customers = once(() => customerShelf(occasion, { fillsOnly: true }))
  const people = once(
    async () => new Map((await customers()).records.map(({ value }) => [value.username, value])),
  )
  let last: { key: string; username: string | undefined; fate: Fate | undefined } | undefined

  /** Finds or makes the buyer of a row's order. @returns the username */
  async function buyerOf({ order }: Sold, turn: Turn): Promise<string | undefined> {
    if (last?.key !== order.key) {
      const taken = order.buyer && (await (await customers()).take(order.buyer, turn))
      if (taken) await turn.writeFirst(taken)
      last = { key: order.key, username: taken?.held?.value.username, fate: taken?.fate }
    }
    return last.username
  }

  return {
    customers,
    buyerOf,
    /** For a row whose buyer is new, although somebody has their number or their name. */
    doubtOf: ({ order }: Sold) =>
      last?.key === order.key && (last.fate === 'same-number' || last.fate === 'namesake')
        ? last.fate
        : undefined,
    /** Without an order number, another telephone number shows another person, unless the row has one of the order's tickets. */
    async withoutNamesakes(
      orders: readonly Known[],
      { order: { number, buyer }, tickets }: Sold,
    ): Promise<Known[]> {
      const said = number || buyer?.email || buyer?.oldId ? undefined : phoneEnd(buyer?.phone)
      if (!said) return [...orders]
      const known = await people()
      return orders.filter(({ buyer: username = '', buyerPhone, elsewhere }) => {
        const had = phoneEnd(buyerPhone ?? known.get(username)?.phone) || said
        const isNamed = (old: OldTicket) =>
          tickets.some(
            ({ code, areaId, slot }) =>
              (code && code === old.code) || (areaId === old.areaId && slot === old.slot),
          )
        return had === said || (!buyerPhone && elsewhere.tickets.some(isNamed))
      })
    },
    buyerNameOf: async (order: Known) =>
      order.buyerName ?? (order.buyer && (await people()).get(order.buyer)?.name),
    /**
     * Gives an order that only files have made to the buyer whom this row names, or gives its buyer what was empty.
     * @returns whether either has changed
     */
    async passOn(order: Known, entry: Sold, turn: Turn): Promise<boolean> {
      const { buyer } = entry.order
      if (!buyer || !order.isOpen) return false
      const { name, oldId, email } = buyer
      const had = order.buyer ? (await people()).get(order.buyer) : undefined
      // An order may still have the name that its buyer had then.
      const isReached =
        (oldId && oldId === had?.brought?.oldId) ||
        (email && email.toLowerCase() === had?.email?.toLowerCase())
      if (had && (personKey(had.name) === personKey(name) || isReached)) {
        const taken = (await customers()).takeAs(had.username, buyer)
        await turn.writeFirst(taken)
        return taken.fate === 'changed'
      }
      if (order.buyer && (!had || !isFromFiles(had))) return false
      const username = await buyerOf(entry, turn)
      if (username === order.buyer) return false
      Object.assign(order, { buyer: username, buyerName: name })
      return true
    },
  }
}
