import type { MoveChoices, MovePreview } from '#shared/moves/contract'
import { movesOf } from '#shared/moves/moved-tickets'
import { obstacleOf } from '#shared/moves/obstacles'
import { partiesOf, type SeatedParty } from '#shared/moves/parties'
import { type ChosenSlots, confirmed, proposalsFor } from '#shared/moves/proposals'
import { type EventSeat, isWheelchair, slotKey, slotOf, ticketWords } from '#shared/moves/seating'
import type { NamedPlace, Order } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import type { OrderRecord } from '../orders'
import { effectsOf } from './effects'
import { type BuyerLookup, ownersOf } from './guests'
import type { NewSeat } from './move-step'
import type { Survey } from './survey'

/** The preview that a manager sees before a move: its effects and the proposals for each party, in seat order. */
export async function previewOf(
  buyers: BuyerLookup,
  survey: Survey,
  read: readonly OrderRecord[],
  choices: MoveChoices,
): Promise<MovePreview> {
  const orders = read.map(({ order }) => order).filter(order => partiesIn(survey, order).length > 0)
  const ownerOf = await ownersOf(buyers, orders)
  const owners = new Map(orders.map(order => [order.orderId, ownerOf(order)]))
  const all = orders.flatMap(order => partiesIn(survey, order))
  const parties = proposalsFor(all, survey.room, byParty(choices)).flatMap(({ party, proposals, chosen }) => {
    const owner = owners.get(party.orderId)
    if (!owner) return []
    return {
      partyId: party.partyId,
      owner,
      seats: party.seats.map(named),
      wheelchairs: party.seats.filter(isWheelchair).length,
      proposals: proposals.map(({ seats, isEqual, isTogether }) => ({
        seats: seats.map(named),
        isEqual,
        isTogether,
      })),
      chosen: chosen ? proposals.indexOf(chosen) : 0,
    }
  })
  const effects = effectsOf(survey)
  const left = parties.filter(({ proposals }) => proposals.length === 0)
  const numbers = left.map(({ owner }) => owner.number)
  if (left.length > 0)
    effects.obstacles.push(obstacleOf('no-seats', left.flatMap(one => one.seats).length, numbers))
  return { ...effects, parties }
}

/** The seats that the manager chose, or undefined if any party has no choice or any seat is no longer available. */
export function chosenSeats(survey: Survey, read: readonly OrderRecord[], choices: MoveChoices) {
  const parties = read.flatMap(({ order }) => partiesIn(survey, order))
  const chosen = confirmed(parties, survey.room, byParty(choices))
  if (!chosen) return undefined
  return [...chosen].flatMap(([party, { seats }]) =>
    party.seats.flatMap((from, n): NewSeat[] => {
      const to = seats[n]
      return to && slotKey(to) !== slotKey(from) ? [{ from, to }] : []
    }),
  )
}

function partiesIn({ before, after, fateOf }: Survey, order: Order): SeatedParty[] {
  const isHere = ({ eventId }: { eventId: string }) => eventId === before.event.eventId
  const kept = keptLines(order).filter(isHere)
  const seats = kept.flatMap(line => before.seating.at(line) ?? [])
  const everyLine = [...order.lines, ...(order.exchanges ?? []).flatMap(({ from }) => from)]
  // A refunded ticket's printed copy may still show a seat from before an earlier move.
  const givenBack = everyLine.filter(line => isHere(line) && !kept.includes(line))
  const left = givenBack.flatMap(line => movesOf(order, line).map(({ from }) => from))
  const had = new Set([...kept, ...givenBack, ...left].map(slotKey))
  return partiesOf({ orderId: order.orderId, seats, had }, seat =>
    fateOf(seat) === 'displaced' ? undefined : after.seating.at(seat),
  )
}

const byParty = (choices: MoveChoices): ChosenSlots => new Map(choices.map(one => [one.partyId, one.seats]))

function named(seat: EventSeat): NamedPlace {
  const { areaName, placeLabel, door } = ticketWords(seat)
  return { ...slotOf(seat), areaName, placeLabel, door }
}
