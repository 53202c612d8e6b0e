import type { ImportEntry } from '#shared/imports/entries'
import type { ImportOutcome } from '#shared/imports/fates'
import type { ImportBatch } from '../shelf'
import { amend, isOfItsDay } from './amending'
import { withRefundCounted } from './cancelling'
import type { TicketImportContext } from './desk'
import { draftTickets } from './draft-tickets'
import { takenFromVenue } from './from-venue'
import { isImported, saysOtherwise, type TicketMatch } from './matching'
import { movesOf } from './moves'
import { familyOf, type KnownOrder } from './orders'
import type { OrderRowsSummary } from './rows'
import type { SeatingVerdict } from './seating'
import { fateWithoutChange } from './unchanged'
import { withPrices } from './venue-prices'

type SaleToDecide = ImportEntry<'tickets'>

/** The details that the preview shows next to a row. */
interface SalePreview {
  /** The venue's existing data for the row. */
  here?: SaleToDecide | undefined
  /** The prices that the venue assigned to the row's tickets, if they differ from the file's. */
  prices?: number[]
}

const hasRowsInOtherState = ({ order, state }: SaleToDecide, { part }: ImportBatch) =>
  (part as SaleToDecide[]).some(
    other => other.order.key === order.key && other.state !== state && other.state !== 'cancelled',
  )

/** Determines a row's outcome, and updates its order's draft accordingly. */
export async function decide(
  desk: TicketImportContext,
  rows: OrderRowsSummary,
  given: SaleToDecide,
  turn: ImportBatch,
): Promise<SeatingVerdict & SalePreview> {
  const shown: SalePreview = {}
  const verdict = await verdictOn(desk, rows, given, turn, shown)
  return { ...verdict, ...shown }
}

async function verdictOn(
  desk: TicketImportContext,
  rows: OrderRowsSummary,
  given: SaleToDecide,
  turn: ImportBatch,
  shown: SalePreview,
): Promise<SeatingVerdict> {
  const { replica, clock, places, buyers, drafts, matched, unmatched, repaid, meantByRefused, entryOf } = desk
  const refusal = (reason: 'called-off' | 'currency' | 'no-places'): SeatingVerdict => ({
    fate: 'refused',
    refused: { reason, ticket: 0, other: '' },
  })
  const event = await performanceOf(desk, given, turn)
  if (!event) return refusal('no-places')
  const { eventId } = event
  if (await desk.ownExport.isRowOf(given, eventId)) return { fate: 'same' }
  await places.load(eventId)
  const meant = await ordersMeant(desk, given, eventId)
  if (meantByRefused.size > 0)
    for (const old of meantByRefused.get(JSON.stringify(given)) ?? []) matched.delete(old)
  const counted = withRefundCounted(given, eventId, meant)
  const matches = await desk.matchRow(counted, eventId, meant, turn)
  const entry = withPrices(replica.state, counted, matches, turn.part as SaleToDecide[])
  if (entry.tickets.some((ticket, n) => ticket.priceMinor !== counted.tickets[n]?.priceMinor))
    shown.prices = entry.tickets.map(ticket => ticket.priceMinor)
  const known = matches.filter(match => match !== undefined)
  rows.buyer = known[0]?.order.buyer
  for (const { order } of known) rows.orders.add(order)
  const [had, ...alsoHad] = known.map(({ order, old }) => ({ order, old: drafts.asBefore(old) }))
  shown.here = had && isImported(had.order) ? await entryOf(had, ...alsoHad) : undefined
  if (entry.state === 'cancelled') return desk.cancelRow(entry, event, matches, turn)

  const isPaid = entry.state === 'paid'
  const isOther = await Promise.all(
    entry.tickets.map(async ({ wasScanned, priceName = entry.priceName, ...ticket }, n) => {
      const isNewScan = wasScanned && !(matches[n] && (await drafts.hasComeIn([matches[n]])))
      return saysOtherwise({ ...ticket, priceName, wasScanned: isNewScan }, eventId, matches[n])
    }),
  )
  const differs = matches.map(
    (match, n) =>
      isOther[n] ||
      Boolean(match && isImported(match.order) && (match.order.isPaid !== isPaid || repaid.has(match.order))),
  )
  const { order: first } = matches[0] ?? {}
  const isAmended =
    first !== undefined &&
    [await buyers.passOn(first, entry, turn), amend(first, entry, clock.now())].includes(true)
  if (first && isAmended) drafts.touch(first)
  rows.isAmended ||= isAmended
  const settled = fateWithoutChange(entry, { matches, isOther, differs, isAmended })
  const wasAmended = known.some(({ old }) => drafts.asBefore(old) !== old)
  if (settled) return { fate: settled === 'same' && wasAmended ? 'changed' : settled }
  // The file may have moved a ticket that the venue has since changed. Adding another ticket would duplicate it.
  const isChangedHere = (match: TicketMatch) =>
    !match.order.isOpen &&
    (match.old.eventId === eventId || (known.length === 0 && desk.isLeftByFile(match, entry, turn)))
  if (entry.order.isWhole && unmatched(meant).some(isChangedHere)) return { fate: 'kept' }
  for (const own of matches) if (own) await places.load(own.old.eventId)
  if (event.status === 'cancelled') return refusal('called-off')
  if (event.currency !== entry.currency) return refusal('currency')
  const { displacedBy, isLeft, moving } = movesOf(entry, eventId, matches, matched)
  // If only some of an order's rows are paid, those go into a separate order.
  const parted = known.filter(match => match.order.isPaid !== isPaid && hasRowsInOtherState(entry, turn))
  const unpaid = isPaid ? [] : known.filter(({ order }) => order.isPaid !== repaid.has(order))
  const withTheirOrders = unpaid
    .filter(match => !parted.includes(match))
    .flatMap(({ order }) => order.elsewhere.tickets.map(old => ({ order, old })))
  if (await drafts.hasComeIn([...moving, ...parted, ...withTheirOrders])) {
    // The row may refer to other tickets in its party, so the preview shows them all.
    const party = unmatched(meant).filter(
      ({ old }) => old.partyCode && known.some(match => match.old.code === old.partyCode),
    )
    for (const { old } of party) matched.add(old)
    const [one, ...more] = [...known, ...party].sort((a, b) => a.old.slot - b.old.slot)
    if (one && party.length > 0) shown.here = await entryOf(one, ...more)
    return { fate: 'came-in' }
  }
  const seated = await desk.seat(entry, eventId, matches, meant, isLeft)
  if (!Array.isArray(seated)) {
    if (seated.refused) for (const order of meant) desk.withRefused.add(order)
    if (seated.refused)
      meantByRefused.set(
        JSON.stringify(given),
        known.map(({ old }) => old),
      )
    return seated
  }

  await draftTickets(desk, rows, { entry, event, matches, differs, parted, seated, displacedBy }, turn)
  const ofVenue = takenFromVenue(places, entry, matches, seated)
  if (matches.some(Boolean))
    return ofVenue ?? { fate: unpaid.some(({ old }) => !old.isCancelled) ? 'unpaid-again' : 'changed' }
  const doubted = await doubtOfNew(desk, rows, entry, eventId, turn)
  if (doubted?.here) shown.here = doubted.here
  return doubted
    ? { fate: doubted.fate }
    : (ofVenue ?? { fate: (entry.agency ? undefined : buyers.doubtOf(entry)) ?? 'new' })
}

async function performanceOf(
  { replica, events }: TicketImportContext,
  { performance }: SaleToDecide,
  turn: ImportBatch,
) {
  if (typeof performance === 'string') return replica.state.inventories.get(performance)?.event?.value
  const taken = await (await events()).take(performance, turn)
  await turn.writeFirst(taken)
  return taken.held?.value
}

/** The orders that a row refers to, matched by number, buyer or barcodes, or failing that by seats. */
async function ordersMeant(
  { orders, places, buyers, clock, timeZone }: TicketImportContext,
  entry: SaleToDecide,
  eventId: string,
): Promise<KnownOrder[]> {
  const named = await buyers.withoutStrangers((await familyOf(orders, entry, eventId)).meant, entry)
  const seated = entry.tickets.flatMap(({ areaId, slot }) => {
    const holder = areaId && slot !== undefined && places.holderOf({ eventId, areaId, slot }, undefined)
    return (holder && 'orderId' in holder && orders.byId.get(holder.orderId)) || []
  })
  // If the file only adds tickets, places sold on a different day are new tickets.
  if (
    entry.order.onlyAdds &&
    entry.state === 'paid' &&
    entry.tickets.every(ticket => ticket.slot === undefined)
  )
    return named.filter(
      order => !order.isPaid || order.elsewhere.isUndated || isOfItsDay(order, entry, clock.now(), timeZone),
    )
  return [...new Set([...named, ...(await buyers.correctedAmong(seated, entry))])]
}

/** Checks whether a new row is related to an existing booking or code. */
async function doubtOfNew(
  desk: TicketImportContext,
  rows: OrderRowsSummary,
  entry: SaleToDecide,
  eventId: string,
  turn: ImportBatch,
): Promise<{ fate: ImportOutcome; here?: SaleToDecide } | undefined> {
  const { orders, places, drafts, onOtherDates, ofSameBuyer, entryOf } = desk
  const { family } = await familyOf(orders, entry, '')
  const [other] =
    entry.order.isWhole && !entry.order.hasAllDates ? onOtherDates(ofSameBuyer(family), turn) : []
  if (other) return { fate: 'joins', here: await entryOf(other) }
  const [twin, ...itsParty] = desk.twinOf(entry, eventId, rows.buyer, turn)
  if (!twin)
    return entry.tickets.some(({ code }) => desk.isGiftCode(code)) ? { fate: 'shares-code' } : undefined
  const here = await entryOf(twin, ...itsParty)
  if (!entry.order.hasAllDates) return { fate: 'may-have-moved', here }
  await places.load(twin.old.eventId)
  // The old booking's deposit is included in the new row.
  await drafts.cancel([twin, ...itsParty], { ...entry, order: { ...entry.order, paidMinor: 0 } }, true)
  return { fate: 'replaces', here }
}
