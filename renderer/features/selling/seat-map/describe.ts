import { saleKeptFor } from '#shared/backups/kept-place'
import type { Zone } from '#shared/halls/venue'
import type { BlockWhy } from '#shared/selling/block'
import { slotState } from '#shared/selling/occupancy'
import { offerForZone, priceFor, type TicketOffer } from '../../../sale/rules/offers'
import { type Board, blockOf } from '../../../seat-map/occupancy/board'
import { type AreaView, look } from '../../../seat-map/occupancy/looks'
import type { SeatWords } from '../../../seat-map/seat-words'
import { areaOf, labelOf, marksOf, rowOf, type SeatPlan, seatKinds } from '../../../seat-plan/plan'
import { counterText, formatMoney, named, placeText } from '../../../ui/text'

export interface SeatFacts {
  board: Board
  offers: readonly TicketOffer[]
  /** The names of the price zones, if the event has a plan. */
  zones?: readonly Zone[] | undefined
  currency: string
  /** This till's id. */
  terminalId: string | undefined
  /** Describes when a block ends. */
  untilOf?(why: BlockWhy): string
}

export function describeSeat(facts: SeatFacts, index: number): SeatWords {
  const { plan } = facts.board
  const note = notesOf(plan, index).join(' · ')
  return {
    title: placeText.seat(named(areaOf(plan, index).name), rowOf(plan, index).label, labelOf(plan, index)),
    ...stateWords(facts, index),
    ...(note && { note }),
  }
}

/** A seat's special features and its entrance. */
export function notesOf(plan: SeatPlan, index: number): string[] {
  const { door, viewNote, insteadOf } = marksOf(plan, index)
  const kind = counterText.seatKind[seatKinds[plan.kind[index] ?? 0] ?? 'seat']
  const replaced = insteadOf?.map(slot => labelOf(plan, areaOf(plan, index).indexOfSlot[slot] ?? -1))
  return [
    kind && counterText.withReason(kind, named(viewNote ?? '')),
    replaced && counterText.insteadOf(replaced),
    door && counterText.door(door),
  ].flatMap(words => words || [])
}

function stateWords(facts: SeatFacts, index: number): Pick<SeatWords, 'state' | 'till' | 'isLocked'> {
  const text = counterText.seatLook
  switch (facts.board.looks[index]) {
    case look.free:
      return { state: offerWords(facts, index) }
    case look.ours:
      return { state: text.ours }
    case look.asked:
      return { state: text.asked }
    case look.other:
      return holderWords(facts, index)
    case look.blocked:
      return blockWords(facts, index)
    case look.overdue:
      return { state: text.overdue }
    case look.returning:
      return { state: text.returning }
    case look.unknown:
      return { state: text.unknown }
    case look.notOnSale:
      return { state: whyNotOnSale(facts, index) }
    case look.reserved:
      return { state: text.reserved }
    default:
      return { state: text.sold }
  }
}

function zoneOf({ board: { plan } }: SeatFacts, index: number): string {
  return plan.zones[plan.zone[index] ?? 0] ?? ''
}

function offerWords(facts: SeatFacts, index: number): string {
  const offer = offerForZone(facts.offers, zoneOf(facts, index))
  if (!offer) return counterText.seatLook.free
  const price = priceFor(offer.type)
  return counterText.offer(
    named(offer.type.name),
    named(price.name),
    formatMoney(price.priceMinor, facts.currency),
  )
}

function whyNotOnSale(facts: SeatFacts, index: number): string {
  const text = counterText.seatLook
  if (stateOf(facts, index) === slotState.ended)
    return marksOf(facts.board.plan, index).insteadOf ? text.seatsStay : text.takenOut
  const zoneId = zoneOf(facts, index)
  const whyNot = offerForZone(facts.offers, zoneId)?.whyNot
  const zone = facts.zones?.find(zone => zone.zoneId === zoneId)
  return whyNot ? counterText.whyNot[whyNot] : zone ? text.noTicket(named(zone.name)) : text.notOnSale
}

function viewOf({ board }: SeatFacts, index: number): AreaView | undefined {
  return board.views[rowOf(board.plan, index).area]
}

function slotOf({ board: { plan } }: SeatFacts, index: number): number {
  return plan.slot[index] ?? -1
}

function stateOf(facts: SeatFacts, index: number): string {
  return viewOf(facts, index)?.states[slotOf(facts, index)] ?? ''
}

function blockWords(facts: SeatFacts, index: number): Pick<SeatWords, 'state' | 'isLocked'> {
  const why = blockOf(facts.board, index)
  if (!why) return { state: counterText.seatLook.blocked }
  const sale = saleKeptFor(why.reason)
  if (sale) return { state: counterText.seatLook.kept(sale), isLocked: true }
  const state = counterText.withReason(
    counterText.blockKind[why.kind],
    [why.holder, why.reason].filter(Boolean).join(', '),
  )
  return { state: facts.untilOf ? `${state} · ${facts.untilOf(why)}` : state }
}

function holderWords(facts: SeatFacts, index: number): Pick<SeatWords, 'state' | 'till'> {
  const till = viewOf(facts, index)?.holders[slotOf(facts, index)]
  if (!till) return { state: counterText.seatLook.other }
  if (till === facts.terminalId) return { state: counterText.seatLook.heldHere }
  return { state: counterText.seatLook.heldBy(till), till }
}
