import { type NearestSeatSearch, nearestRow, nearestSeats, type Proposal, proposalOf } from './nearest'
import { inSeatingOrder, type SeatedParty, stretchesOf } from './parties'
import { type EventSeat, type EventSeating, isWheelchair, type Slot, slotKey } from './seating'
import { leastDistance, middleOf, type SeatStretch, stretchesIn } from './stretches'

/** How many proposals a party gets. */
const proposalsAtMost = 3

/** The new plan and its available seats. */
export interface MoveDestination {
  seating: EventSeating
  isFree(seat: EventSeat): boolean
}

/** The seats that a manager has chosen, keyed by `partyId`. */
export type ChosenSlots = ReadonlyMap<string, readonly Slot[]>

/** A party's proposals, best first. `chosen` is absent if no seats are left for the party. */
export interface Proposals {
  party: SeatedParty
  proposals: Proposal[]
  chosen: Proposal | undefined
}

/** Ranks proposals, best first: equivalent seats together, equivalent seats apart, other seats together, other seats apart. */
const rankOf = ({ isEqual, isTogether }: Proposal) => (isEqual ? 0 : 2) + (isTogether ? 0 : 1)
const byMerit = (a: Proposal, b: Proposal) => rankOf(a) - rankOf(b) || a.cost - b.cost

/**
 * Proposes new seats for every party. The chosen proposals never overlap, and each alternative is available as long as
 * all other parties keep their choice. A manager's choice is kept while its seats are available.
 */
export function proposalsFor(
  parties: readonly SeatedParty[],
  room: MoveDestination,
  choices: ChosenSlots,
): Proposals[] {
  if (parties.length === 0) return []
  const stretches = stretchesIn(room.seating)
  const seatAll = (nobodyLeaves: boolean) => {
    const usher = createUsher(room, stretches, nobodyLeaves)
    for (const party of parties) usher.confirm(party, choices.get(party.partyId))
    // A party that has to split up or change zone anyway must not take seats that would suit another party perfectly.
    for (const worstRank of [0, 1, 3])
      for (const party of inSeatingOrder(parties)) usher.seat(party, worstRank)
    return usher
  }
  const generous = seatAll(false)
  // Moving a whole party uses more available seats than necessary. If that leaves anyone without a seat, retry with
  // customers keeping their seats where they can.
  const frugal = generous.chosen.size < parties.length ? seatAll(true) : generous
  const usher = frugal.chosen.size > generous.chosen.size ? frugal : generous
  return parties.map(party => ({ party, proposals: usher.offer(party), chosen: usher.chosen.get(party) }))
}

/** The manager's choice for each party. Undefined if any choice is missing or its seats are unavailable. */
export function confirmed(parties: readonly SeatedParty[], room: MoveDestination, choices: ChosenSlots) {
  const usher = createUsher(room, [], false)
  for (const party of parties) usher.confirm(party, choices.get(party.partyId))
  return usher.chosen.size === parties.length ? usher.chosen : undefined
}

/** Seats parties one at a time, keeping track of the assigned seats. */
function createUsher(room: MoveDestination, stretches: readonly SeatStretch[], nobodyLeaves: boolean) {
  const chosen = new Map<SeatedParty, Proposal>()
  const givenTo = new Map<EventSeat, SeatedParty>()
  const sorted = new Map<SeatedParty, readonly SeatStretch[]>()
  const spotOf = (seat: EventSeat) => [seat, ...seat.sameSpot.flatMap(one => room.seating.at(one) ?? [])]

  const isFreeFor = (party: SeatedParty) => (seat: EventSeat) =>
    (givenTo.get(seat) ?? party) === party && room.isFree(seat) && !party.had.has(slotKey(seat))

  function give(party: SeatedParty, proposal: Proposal): void {
    chosen.set(party, proposal)
    for (const seat of proposal.seats.flatMap(spotOf)) givenTo.set(seat, party)
  }

  function nearestFirst(party: SeatedParty): readonly SeatStretch[] {
    const known = sorted.get(party)
    if (known) return known
    const from = middleOf(party.seats)
    const measured = stretches.map(stretch => ({ stretch, away: leastDistance(stretch, from) }))
    const own = measured.sort((a, b) => a.away - b.away).map(({ stretch }) => stretch)
    sorted.set(party, own)
    return own
  }

  function best(search: NearestSeatSearch): Proposal | undefined {
    const { party, equalOnly } = search
    const row = nobodyLeaves && party.staying.length > 0 ? undefined : nearestRow(search)
    // A single row is the best result, unless the party previously sat in several rows.
    if (row && equalOnly && stretchesOf(party.seats) === 1) return row
    return [row, nearestSeats(search)].filter(one => one !== undefined).sort(byMerit)[0]
  }

  return {
    chosen,

    confirm(party: SeatedParty, slots: readonly Slot[] = []): void {
      const isFree = isFreeFor(party)
      const seats = party.seats.flatMap((old, n) => {
        const seat = slots[n] && room.seating.at(slots[n])
        if (!seat || isWheelchair(seat) !== isWheelchair(old)) return []
        const isKept = slotKey(seat) === slotKey(old) && party.staying.includes(seat)
        return isKept || isFree(seat) ? [seat] : []
      })
      const distinct = new Set(seats)
      const overlap = seats.some(seat => spotOf(seat).some(one => one !== seat && distinct.has(one)))
      if (distinct.size === party.seats.length && !overlap) give(party, proposalOf(party, seats))
    },

    seat(party: SeatedParty, worstRank: number): void {
      if (chosen.has(party)) return
      const equalOnly = worstRank < 2
      const proposal = best({ party, stretches: nearestFirst(party), isFree: isFreeFor(party), equalOnly })
      if (proposal && rankOf(proposal) <= worstRank) give(party, proposal)
    },

    /** The party's chosen proposal and the best alternatives. No two of them share a new seat. */
    offer(party: SeatedParty): Proposal[] {
      const choice = chosen.get(party)
      if (!choice) return []
      const proposals = [choice]
      const offered = new Set(choice.seats)
      const isFreeForIt = isFreeFor(party)
      const isFree = (seat: EventSeat) => !offered.has(seat) && isFreeForIt(seat)
      const search = { party, stretches: nearestFirst(party), isFree }
      while (proposals.length < proposalsAtMost) {
        // If one proposal already offers equivalent but separate seats, adjacent seats of any kind are a more useful
        // alternative.
        const isApartOffered = proposals.some(one => rankOf(one) === 1)
        const equal = best({ ...search, equalOnly: true })
        const other = equal?.isTogether ? undefined : best({ ...search, equalOnly: false })
        const next = isApartOffered && other?.isTogether ? other : (equal ?? other)
        if (!next) break
        proposals.push(next)
        for (const seat of next.seats) offered.add(seat)
      }
      return proposals.sort(byMerit)
    },
  }
}
