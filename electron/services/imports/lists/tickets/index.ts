import type { Entry } from '#shared/imports/entries'
import type { Fate } from '#shared/imports/fates'
import type { OldTicket } from '#shared/orders/old-ticket'
import type { Order } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import { caughtUp } from '../../../../terminal/caught-up'
import { termsOf } from '../../house/terms'
import { codesInUse } from '../codes-in-use'
import { eventShelf } from '../events'
import { once } from '../once'
import type { Occasion, Records, Shelf, Stored, Turn } from '../shelf'
import { amend, isOfItsDay } from './amending'
import { asEntry } from './as-entry'
import { openLists, openPackages } from './beside'
import { openBuyers } from './buyers'
import { createCancelling, withRefundCounted } from './cancelling'
import { createDrafts } from './drafts'
import { enteredTickets, keepsEntries } from './entered'
import { allTickets } from './export'
import { listNoter } from './final-list'
import { withPrices } from './house-prices'
import { codesAfter, isImported, isStillCounted, type Match, saysOtherwise } from './matching'
import { createMeant } from './meant'
import { movesOf } from './moves'
import { takenFromHouse } from './of-the-house'
import { familyOf, type HeldOrder, type Known, nameOf, openOrders, orderWrite, rowsOf } from './orders'
import { openPlaces } from './places'
import { withPlacesAgain } from './regained'
import { createRowMatcher } from './row-matcher'
import { createSeating, type Verdict } from './seating'
import { createTwinFinder } from './twins'
import { fateWithoutChange } from './unchanged'
import { zerosOf } from './zeros'

type Sold = Entry<'tickets'>

const showsHere: readonly Fate[] = [
  'changed',
  'joins',
  'may-have-moved',
  'replaces',
  'other-refund',
  'came-in-part',
  'kept',
  'came-in',
]

const hasRowsInOtherState = ({ order, state }: Sold, { part }: Turn) =>
  (part as Sold[]).some(
    own => own.order.key === order.key && own.state !== state && own.state !== 'cancelled',
  )

/** What the rows of one order of the file have come to so far. */
interface Rows {
  hasValid: boolean
  /** One of them did not come in, so the file does not have the order whole. */
  isLacking: boolean
  /** Its buyer, its note, its day or its deposit has changed, and so have all of them. */
  isAmended?: boolean | undefined
  /** The username of the last one's buyer. */
  buyer?: string | undefined
  /** The orders whose tickets they have meant. */
  orders: Set<Known>
  /** The tickets that they have moved, as they were. */
  moved: Match[]
}
const noRows = (): Rows => ({ hasValid: false, isLacking: false, orders: new Set(), moved: [] })

/** Tickets that were sold elsewhere. The rows of an order change a draft of it, and the last of them writes it. */
export async function ticketShelf(occasion: Occasion): Promise<Shelf<Sold, Order & Stored>> {
  const { parts } = occasion
  const { connection, replica, clock } = parts
  await caughtUp(parts)
  const orders = await openOrders(parts)
  const places = openPlaces(parts)
  const isGiftCode = await codesInUse(connection, 'gift')
  const { customers, buyerOf, buyerNameOf, correctedAmong, doubtOf, isBuyerOf, passOn, withoutStrangers } =
    openBuyers(occasion)
  const events = once(() => eventShelf(occasion))
  const packages = once(() => openPackages(occasion))
  const lists = once(() => openLists(occasion))
  const noteInList = listNoter(lists)
  const entered = once(() => enteredTickets(connection))
  const seat = createSeating(parts, orders, places)
  const { timeZone } = termsOf(replica.state, {})
  const withZeros = zerosOf(orders.records)
  const { matched, unmatched, ofSameBuyer, onOtherDates, isAhead, isLeftByFile } = createMeant(parts)
  const matchRow = createRowMatcher({ matched, withZeros, isBuyerOf })
  const twinOf = createTwinFinder(parts, orders, matched)
  const drafts = createDrafts(occasion, { orders, places, matched, buyerOf, entered })
  const { orderFor, replace, cancel, setDeposit } = drafts
  const cancelRow = createCancelling(drafts, orders, () => clock.now())
  /** What each refused row has meant, by the row's text. */
  const meantByRefused = new Map<string, OldTicket[]>()
  /** The file has these orders, even if their tickets are not found in it. */
  const withRefused = new WeakSet<Known>()
  /** The orders that this file has made paid or unpaid. That changes all their rows. */
  const repaid = new WeakSet<Known>()
  let rows = noRows()
  /** What the house had of the last row. */
  let here: Sold | undefined
  /** The prices that the house has given its tickets, if they are others. */
  let prices: number[] | undefined
  /** The seller of whom this file should have all tickets: it is an agency's final list, or a later file of the earlier system. */
  let whole: { agency: string | undefined; hasAllDates: boolean | undefined } | undefined

  async function performanceOf({ performance }: Sold, turn: Turn) {
    if (typeof performance === 'string') return replica.state.houses.get(performance)?.event?.value
    const taken = await (await events()).take(performance, turn)
    await turn.writeFirst(taken)
    return taken.held?.value
  }

  /** The orders that a row speaks of: by its number, its buyer or its barcodes, or else by its seats. */
  async function ordersMeant(entry: Sold, eventId: string): Promise<Known[]> {
    const named = await withoutStrangers((await familyOf(orders, entry, eventId)).meant, entry)
    const seated = entry.tickets.flatMap(({ areaId, slot }) => {
      const holder = areaId && slot !== undefined && places.holderOf({ eventId, areaId, slot }, undefined)
      return (holder && 'orderId' in holder && orders.byId.get(holder.orderId)) || []
    })
    // In a file that only adds, places that were sold on another day are further ones.
    if (entry.order.onlyAdds && entry.state === 'paid' && entry.tickets.every(own => own.slot === undefined))
      return named.filter(
        own => !own.isPaid || own.elsewhere.isUndated || isOfItsDay(own, entry, clock.now(), timeZone),
      )
    return [...new Set([...named, ...(await correctedAmong(seated, entry))])]
  }

  const entryOf = async (first: Match, ...more: Match[]) =>
    asEntry(
      [first, ...more],
      first.order.isOpen
        ? first.order.isPaid !== repaid.has(first.order)
        : first.order.held?.value.status !== 'reserved',
      await buyerNameOf(first.order),
    )

  async function decide(given: Sold, turn: Turn): Promise<Verdict> {
    const refusal = (reason: 'called-off' | 'currency' | 'no-places'): Verdict => ({
      fate: 'refused',
      refused: { reason, ticket: 0, other: '' },
    })
    const event = await performanceOf(given, turn)
    if (!event) return refusal('no-places')
    const { eventId } = event
    await places.load(eventId)
    const meant = await ordersMeant(given, eventId)
    if (meantByRefused.size > 0)
      for (const old of meantByRefused.get(JSON.stringify(given)) ?? []) matched.delete(old)
    const counted = withRefundCounted(given, eventId, meant)
    const matches = await matchRow(counted, eventId, meant, turn)
    const entry = withPrices(replica.state, counted, matches, turn.part as Sold[])
    if (entry.tickets.some((own, n) => own.priceMinor !== counted.tickets[n]?.priceMinor))
      prices = entry.tickets.map(own => own.priceMinor)
    const known = matches.filter(own => own !== undefined)
    rows.buyer = known[0]?.order.buyer
    for (const { order } of known) rows.orders.add(order)
    const [had, ...alsoHad] = known.map(({ order, old }) => ({ order, old: drafts.asBefore(old) }))
    here = had && isImported(had.order) ? await entryOf(had, ...alsoHad) : undefined
    if (entry.state === 'cancelled') return cancelRow(entry, event, matches, turn)

    const isPaid = entry.state === 'paid'
    const isOther = await Promise.all(
      entry.tickets.map(async ({ wasScanned, priceName = entry.priceName, ...ticket }, n) => {
        const isNewScan = wasScanned && !(matches[n] && (await drafts.hasComeIn([matches[n]])))
        return saysOtherwise({ ...ticket, priceName, wasScanned: isNewScan }, eventId, matches[n])
      }),
    )
    const differs = matches.map(
      (own, n) =>
        isOther[n] ||
        Boolean(own && isImported(own.order) && (own.order.isPaid !== isPaid || repaid.has(own.order))),
    )
    const { order: first } = matches[0] ?? {}
    const isAmended =
      first !== undefined &&
      [await passOn(first, entry, turn), amend(first, entry, clock.now())].includes(true)
    if (first && isAmended) drafts.touch(first)
    rows.isAmended ||= isAmended
    const settled = fateWithoutChange(entry, { matches, isOther, differs, isAmended })
    const wasAmended = known.some(({ old }) => drafts.asBefore(old) !== old)
    if (settled) return { fate: settled === 'same' && wasAmended ? 'changed' : settled }
    // The file may have moved a ticket that the house has changed since. A further one would double it.
    const isChangedHere = (own: Match) =>
      !own.order.isOpen &&
      (own.old.eventId === eventId || (known.length === 0 && isLeftByFile(own, entry, turn)))
    if (entry.order.isWhole && unmatched(meant).some(isChangedHere)) return { fate: 'kept' }
    for (const own of matches) if (own) await places.load(own.old.eventId)
    if (event.status === 'cancelled') return refusal('called-off')
    if (event.currency !== entry.currency) return refusal('currency')
    const { displacedBy, isLeft, moving } = movesOf(entry, eventId, matches, matched)
    // Where only some rows of an order are paid, those go to an order of their own.
    const parted = known.filter(own => own.order.isPaid !== isPaid && hasRowsInOtherState(entry, turn))
    if (await drafts.hasComeIn([...moving, ...parted])) {
      // The row may have meant other tickets of its party, so the trial shows them all.
      const party = unmatched(meant).filter(
        ({ old }) => old.partyCode && known.some(own => own.old.code === old.partyCode),
      )
      for (const { old } of party) matched.add(old)
      const [one, ...more] = [...known, ...party].sort((a, b) => a.old.slot - b.old.slot)
      if (one && party.length > 0) here = await entryOf(one, ...more)
      return { fate: 'came-in' }
    }
    const seated = await seat(entry, eventId, matches, meant, isLeft)
    if (!Array.isArray(seated)) {
      if (seated.refused) for (const order of meant) withRefused.add(order)
      if (seated.refused)
        meantByRefused.set(
          JSON.stringify(given),
          known.map(({ old }) => old),
        )
      return seated
    }

    const pack = entry.season ? (await packages()).take(entry.season, event) : undefined
    if (pack) await turn.writeFirst(pack)
    const season = pack && { packageId: pack.held.value.packageId, name: pack.held.value.name }
    for (const [
      n,
      { code, isCodeShared, partyCode, wasScanned, priceMinor, priceName = entry.priceName },
    ] of entry.tickets.entries()) {
      const { areaId = '', slot = 0 } = seated[n] ?? {}
      if (!differs[n]) continue
      const match = matches[n]
      const isParted = match && parted.includes(match)
      if (isParted) drafts.remove(match)
      const order = match && !isParted ? match.order : await orderFor(entry, event, turn)
      const old = match?.old
      rows.buyer = order.buyer
      if (old && !old.isCancelled && !isSamePlace(old, { eventId, areaId, slot }))
        rows.moved.push({ order, old })
      if (order.isPaid !== isPaid) repaid.add(order)
      order.isPaid = isPaid
      const said = {
        ...codesAfter(old, { code, partyCode }),
        isCodeShared: (code ?? partyCode) ? isCodeShared : old?.isCodeShared,
        wasScanned: wasScanned ?? (old?.eventId === eventId ? old.wasScanned : undefined),
        priceName: priceName ?? old?.priceName,
        soldFor: old?.eventId === eventId && !old.isCancelled ? old.soldFor : entry.soldFor,
        season: season ?? old?.season,
      }
      const displaced = displacedBy({ eventId, areaId, slot }, n)
      replace(order, isParted ? undefined : old, { eventId, areaId, slot, priceMinor, ...said })
      if (displaced && old) drafts.amendTicket(order, displaced, { areaId: old.areaId, slot: old.slot })
    }
    const ofHouse = takenFromHouse(places, entry, matches, seated)
    if (matches.some(Boolean)) return ofHouse ?? { fate: 'changed' }
    const { family } = await familyOf(orders, entry, '')
    const [other] =
      entry.order.isWhole && !entry.order.hasAllDates ? onOtherDates(ofSameBuyer(family), turn) : []
    if (other) {
      here = await entryOf(other)
      return { fate: 'joins' }
    }
    const [twin, ...itsParty] = twinOf(entry, eventId, rows.buyer, turn)
    if (twin) {
      here = await entryOf(twin, ...itsParty)
      if (!entry.order.hasAllDates) return { fate: 'may-have-moved' }
      await places.load(twin.old.eventId)
      // Its deposit is in the new row.
      await cancel([twin, ...itsParty], { ...entry, order: { ...entry.order, paidMinor: 0 } }, true)
      return { fate: 'replaces' }
    }
    if (entry.tickets.some(({ code }) => isGiftCode(code))) return { fate: 'shares-code' }
    const doubt = entry.agency ? undefined : doubtOf(entry)
    return ofHouse ?? { fate: doubt ?? 'new' }
  }

  /** Cancels what an earlier file had of an order, and this one lacks. @returns the row's fate, if there was any */
  async function cancelRest(entry: Sold, turn: Turn): Promise<Fate | undefined> {
    const named = ofSameBuyer((await familyOf(orders, entry, '')).family).filter(
      own => entry.order.number || own.buyer === rows.buyer,
    )
    // Without a number, an order whose buyer has a corrected name is known only by its seats.
    const family = entry.order.number ? named : [...new Set([...named, ...rows.orders])]
    const rest = [
      ...unmatched(family).filter(({ order, old }) => order.isOpen && turn.eventIds.includes(old.eventId)),
      ...(entry.order.hasAllDates ? onOtherDates(family, turn) : []),
    ]
    for (const { old } of rest) await places.load(old.eventId)
    // A moved ticket's seat may be among them already, with the ticket that it has displaced.
    const moved = rows.moved.filter(
      ({ old }) => old.eventId === rest[0]?.old.eventId && !rest.some(own => isSamePlace(own.old, old)),
    )
    const [first, ...more] = [...moved, ...rest]
    const lost = first && (await entryOf(first, ...more))
    const { fate } = await cancel(rest, entry, true)
    if (fate !== 'changed' && fate !== 'came-in-part') return undefined
    // The order may have passed to another buyer by now.
    here = lost && { ...lost, order: here?.order ?? lost.order }
    return fate === 'changed' ? 'replaces' : fate
  }

  return {
    // Taking back removes orders first, because an order that it restores may need one of their seats.
    records: orders.records.toSorted(
      (a, b) => Number(Boolean(a.value.brought?.before)) - Number(Boolean(b.value.brought?.before)),
    ),
    nameOf,
    rowsOf,
    hasRefused: () => meantByRefused.size > 0,
    lastOrder: orders.lastOrder,
    entries: () => allTickets(parts),
    others: [lists, packages, customers, events] as (() => Promise<Records>)[],

    async take(said, turn) {
      const entry = withZeros(said)
      here = prices = undefined
      if (entry.agency?.isFinal || entry.order.isWhole)
        whole = { agency: entry.agency?.name, hasAllDates: entry.order.hasAllDates }
      let { fate, refused, after } = await decide(entry, turn)
      const isValid = entry.state !== 'cancelled'
      if (['refused', 'kept', 'unpaid-here'].includes(fate) || (fate === 'came-in' && isValid))
        rows.isLacking = true
      else rows.hasValid ||= isValid
      if (fate !== 'refused' && (await setDeposit(entry, rows.buyer))) rows.isAmended = true
      if (rows.isAmended && fate === 'same') fate = 'changed'
      const isWhole = entry.order.isWhole && !turn.goesOn && rows.hasValid && !rows.isLacking
      if (isWhole) fate = (await cancelRest(entry, turn)) ?? fate
      if (!turn.goesOn) rows = noRows()
      fate = await noteInList(entry, fate, turn)
      const due = turn.goesOn ? [] : drafts.finish()
      const last = due.pop()
      const verdict = {
        fate,
        refused,
        prices,
        ...(showsHere.includes(fate) ? { here } : { here: after, after }),
      }
      for (const write of due) await turn.writeFirst({ write })
      return last ? { ...verdict, write: last } : verdict
    },

    unlisted: eventIds =>
      Promise.all(
        unmatched(orders.byId.values())
          .filter(
            ({ order, old }) =>
              whole &&
              isImported(order) &&
              !withRefused.has(order) &&
              !old.isSplitOff &&
              order.elsewhere.agency === whole.agency &&
              (eventIds.includes(old.eventId) || (whole.hasAllDates && isAhead(old.eventId))) &&
              isStillCounted({ order, old }),
          )
          .map(own => entryOf(own)),
      ),

    async restore(held: HeldOrder, value) {
      if (!keepsEntries(held.value, value, (await entered()).get(held.value.orderId) ?? [])) return 'came-in'
      for (const { eventId } of [...(held.value.elsewhere?.tickets ?? []), ...(value?.lines ?? [])])
        await places.load(eventId)
      const seated = value && withPlacesAgain(places, replica.state, held.value, value)
      if (value && !seated) return 'places-gone'
      const { agency } = held.value.elsewhere ?? {}
      if (agency)
        for (const { eventId } of held.value.elsewhere?.tickets ?? []) (await lists()).loses(eventId, agency)
      return orderWrite(places, held, held.value, seated)
    },
  }
}
