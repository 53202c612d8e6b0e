import { personKey } from '#shared/customers/surname'
import type { Entry } from '#shared/imports/entries'
import type { Fate } from '#shared/imports/fates'
import type { OldTicket } from '#shared/orders/old-ticket'
import type { User } from '../../../../data/keyspace'
import { areAlike, phoneEnd, wordsOf } from '../../../customers'
import { customerShelf } from '../customers'
import { isAlike } from '../like-names'
import { once } from '../once'
import { isFromFiles, type Occasion, type Turn, unchangedFrom } from '../shelf'
import type { Known } from './orders'

type Sold = Entry<'tickets'>

/** An order may still have the name that its buyer had then. */
const isSamePerson = (had: User, { name, oldId, email }: Entry<'customers'>) =>
  personKey(had.name) === personKey(name) ||
  (oldId && oldId === had.brought?.oldId) ||
  (email && email.toLowerCase() === had.email?.toLowerCase())

/** Whether a customer has a like name, or had one before a later list. */
function hadName(had: User, said: Entry<'customers'>): boolean {
  const earlier = unchangedFrom(had)
  return isAlike(said, had) || (earlier !== undefined && hadName(earlier, said))
}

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
    /** For a row whose buyer is new, although somebody has their number, their address or their name. */
    doubtOf: ({ order }: Sold) =>
      last?.key === order.key && ['same-number', 'same-address', 'namesake'].includes(last.fate ?? '')
        ? last.fate
        : undefined,
    /**
     * Leaves out the orders of other people, unless the row has one of their tickets. Two lists may use one order number
     * for two names with different barcodes. Without a number, another telephone number shows another person.
     */
    async withoutStrangers(
      orders: readonly Known[],
      { order: { number, buyer }, tickets }: Sold,
    ): Promise<Known[]> {
      if (!buyer || orders.length === 0) return [...orders]
      const known = await people()
      const isNamed = (old: OldTicket) =>
        tickets.some(
          ({ code, areaId, slot }) =>
            (code && code === old.code) || (areaId === old.areaId && slot === old.slot),
        )
      const hasOtherName = ({ buyer: username = '', buyerName, elsewhere }: Known) => {
        const had = known.get(username)
        const haveCodes = tickets.some(ticket => ticket.code) && elsewhere.tickets.some(old => old.code)
        return had && !buyerName && !isSamePerson(had, buyer) && haveCodes
      }
      const hasOtherPhone = ({ buyer: username = '', buyerPhone }: Known) => {
        const [said, phone] = [phoneEnd(buyer.phone), phoneEnd(buyerPhone ?? known.get(username)?.phone)]
        return !buyer.email && !buyer.oldId && said && phone && said !== phone
      }
      const isOther = number ? hasOtherName : hasOtherPhone
      return orders.filter(order => !isOther(order) || (!order.buyerPhone && order.elsewhere.tickets.some(isNamed)))
    },
    /** Of the orders that have a row's seats, those whose buyer it names with a corrected name or address. */
    async correctedAmong(
      orders: readonly Known[],
      { order: { number, buyer, isWhole }, agency }: Sold,
    ): Promise<Known[]> {
      if (number || !buyer || !isWhole) return []
      const known = await people()
      return orders.filter(({ isOpen, elsewhere, buyer: username = '' }) => {
        const had = known.get(username)
        if (!had || !isOpen || elsewhere.number || elsewhere.agency !== agency?.name) return false
        const hasSamePhone = buyer.phone && phoneEnd(buyer.phone) === phoneEnd(had.phone)
        return hasSamePhone || isSamePerson(had, buyer) || areAlike(wordsOf(buyer.name), wordsOf(had.name))
      })
    },
    /** Whether a row names an order's buyer, or neither has one. */
    async isBuyerOf({ buyer: username, buyerName }: Known, { order: { buyer } }: Sold): Promise<boolean> {
      if (buyerName || !username || !buyer)
        return personKey(buyerName ?? username ?? '') === personKey(buyer?.name ?? '')
      const had = (await people()).get(username)
      return Boolean(had && isSamePerson(had, buyer))
    },
    async isCustomer(username: string): Promise<boolean> {
      const had = (await people()).get(username)
      return had?.state === 'active' && !had.mergedInto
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
      const had = order.buyer ? (await people()).get(order.buyer) : undefined
      // Another name at the same email address may be another buyer.
      if (had && isSamePerson(had, hadName(had, buyer) ? buyer : { ...buyer, email: undefined })) {
        const taken = (await customers()).takeAs(had.username, buyer)
        await turn.writeFirst(taken)
        return taken.fate === 'changed'
      }
      if (order.buyer && (!had || !isFromFiles(had))) return false
      const username = await buyerOf(entry, turn)
      if (username === order.buyer) return false
      Object.assign(order, { buyer: username, buyerName: buyer.name })
      return true
    },
  }
}
