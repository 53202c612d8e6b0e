import { personKey } from '#shared/customers/surname'
import type { ImportEntry } from '#shared/imports/entries'
import type { ImportOutcome } from '#shared/imports/fates'
import type { OldTicket } from '#shared/orders/old-ticket'
import type { User } from '../../../../data/keyspace'
import { areAlike, phoneEnd, wordsOf } from '../../../customers'
import { customerShelf } from '../customers'
import { isAlike } from '../like-names'
import { once } from '../once'
import { isFromFiles, type ListImportContext, type ImportBatch, unchangedFrom } from '../shelf'
import type { KnownOrder } from './orders'

type BuyerSaleEntry = ImportEntry<'tickets'>

/** An order may still have the name that its buyer had then. */
const isSamePerson = (had: User, { name, oldId, email }: ImportEntry<'customers'>) =>
  personKey(had.name) === personKey(name) ||
  (oldId && oldId === had.brought?.oldId) ||
  (email && email.toLowerCase() === had.email?.toLowerCase())

/** Whether a customer has a like name, or had one before a later list. */
function hadName(had: User, said: ImportEntry<'customers'>): boolean {
  const earlier = unchangedFrom(had)
  return isAlike(said, had) || (earlier !== undefined && hadName(earlier, said))
}

/** The customers that the rows of a list of tickets name. They are read only if a row names one. */
export function openBuyers(occasion: ListImportContext) {
  const customers = once(() => customerShelf(occasion, { fillsOnly: true }))
  const people = once(
    async () => new Map((await customers()).records.map(({ value }) => [value.username, value])),
  )
  let last: { key: string; username: string | undefined; fate: ImportOutcome | undefined } | undefined

  /** Finds or makes the buyer of a row's order. @returns the username */
  async function buyerOf({ order }: BuyerSaleEntry, turn: ImportBatch): Promise<string | undefined> {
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
    doubtOf: ({ order }: BuyerSaleEntry) =>
      last?.key === order.key && ['same-number', 'same-address', 'namesake'].includes(last.fate ?? '')
        ? last.fate
        : undefined,
    /**
     * Leaves out the orders of other people, unless the row has one of their tickets. Two lists may use one order number
     * for two names with different barcodes. Without a number, another telephone number shows another person.
     */
    async withoutStrangers(
      orders: readonly KnownOrder[],
      { order: { number, buyer }, tickets }: BuyerSaleEntry,
    ): Promise<KnownOrder[]> {
      if (!buyer || orders.length === 0) return [...orders]
      const known = await people()
      const isNamed = (old: OldTicket) =>
        tickets.some(
          ({ code, areaId, slot }) =>
            (code && code === old.code) || (areaId === old.areaId && slot === old.slot),
        )
      const hasOtherName = ({ buyer: username = '', buyerName, elsewhere }: KnownOrder) => {
        const had = known.get(username)
        const haveCodes = tickets.some(ticket => ticket.code) && elsewhere.tickets.some(old => old.code)
        return had && !buyerName && !isSamePerson(had, buyer) && haveCodes
      }
      const hasOtherPhone = ({ buyer: username = '', buyerPhone }: KnownOrder) => {
        const [said, phone] = [phoneEnd(buyer.phone), phoneEnd(buyerPhone ?? known.get(username)?.phone)]
        return !buyer.email && !buyer.oldId && said && phone && said !== phone
      }
      const isOther = number ? hasOtherName : hasOtherPhone
      return orders.filter(order => !isOther(order) || (!order.buyerPhone && order.elsewhere.tickets.some(isNamed)))
    },
    /** Of the orders that have a row's seats, those whose buyer it names with a corrected name or address. */
    async correctedAmong(
      orders: readonly KnownOrder[],
      { order: { number, buyer, isWhole }, agency }: BuyerSaleEntry,
    ): Promise<KnownOrder[]> {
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
    async isBuyerOf({ buyer: username, buyerName }: KnownOrder, { order: { buyer } }: BuyerSaleEntry): Promise<boolean> {
      if (buyerName || !username || !buyer)
        return personKey(buyerName ?? username ?? '') === personKey(buyer?.name ?? '')
      const had = (await people()).get(username)
      return Boolean(had && isSamePerson(had, buyer))
    },
    async isCustomer(username: string): Promise<boolean> {
      const had = (await people()).get(username)
      return had?.state === 'active' && !had.mergedInto
    },
    buyerNameOf: async (order: KnownOrder) =>
      order.buyerName ?? (order.buyer && (await people()).get(order.buyer)?.name),
    /**
     * Gives an order that only files have made to the buyer whom this row names, or gives its buyer what was empty.
     * @returns whether either has changed
     */
    async passOn(order: KnownOrder, entry: BuyerSaleEntry, turn: ImportBatch): Promise<boolean> {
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
