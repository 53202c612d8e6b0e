import { joined } from '#shared/base/folded'
import { nationalNumber } from '#shared/base/national-number'
import type { ConcernedParty } from '#shared/cancelling/contract'
import { sum } from '#shared/orders/worth'

/** A row of a list. With `parts`, it adds up several orders of one person. */
export type AffectedPartyRow = ConcernedParty & { parts?: ConcernedParty[] }

export const partsOf = (row: AffectedPartyRow): ConcernedParty[] => row.parts ?? [row]

export const hasTick = (row: AffectedPartyRow, rung: ReadonlySet<string>): boolean =>
  partsOf(row).every(({ orderId }) => rung.has(orderId))

/** Guests of one hotel share a telephone, so the name counts too. */
const personOf = ({ name = '', phone, email, orderId }: ConcernedParty) =>
  `${joined(name)} ${(phone && nationalNumber(phone)) || email || orderId}`

/** One row for each person, so that nobody is called twice. A wish on the waiting list adds no tickets to an order. */
export function byPerson(parties: readonly ConcernedParty[]): AffectedPartyRow[] {
  const rows = new Map<string, AffectedPartyRow>()
  for (const party of parties) {
    const first = rows.get(personOf(party))
    rows.set(personOf(party), first ? together(first, party) : party)
  }
  return [...rows.values()]
}

function together(row: AffectedPartyRow, party: ConcernedParty): AffectedPartyRow {
  const parts = [...partsOf(row), party]
  const counted = party.state === 'waiting' ? [row] : [row, party]
  return {
    ...row,
    parts,
    email: row.email ?? party.email,
    number: counted.map(party => party.number).join(' '),
    tickets: sum(counted.map(party => party.tickets)),
    keptTickets: sum(counted.map(party => party.keptTickets)),
    seats: counted.flatMap(party => party.seats ?? []),
    money: counted.flatMap(party => party.money),
  }
}
