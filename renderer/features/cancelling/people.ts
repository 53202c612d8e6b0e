import { joined } from '#shared/base/folded'
import { nationalNumber } from '#shared/base/national-number'
import type { ConcernedParty } from '#shared/cancelling/contract'
import { sum } from '#shared/orders/worth'

/** A row in a list. If `parts` is set, it combines several orders from one person. */
export type AffectedPartyRow = ConcernedParty & { parts?: ConcernedParty[] }

export const partsOf = (row: AffectedPartyRow): ConcernedParty[] => row.parts ?? [row]

export const hasTick = (row: AffectedPartyRow, rung: ReadonlySet<string>): boolean =>
  partsOf(row).every(({ orderId }) => rung.has(orderId))

/** Guests at the same hotel share a phone number, so the name is part of the key. */
const personOf = ({ name = '', phone, email, orderId }: ConcernedParty) =>
  `${joined(name)} ${(phone && nationalNumber(phone)) || email || orderId}`

/** Merges rows by person, so that no one is called twice. A waiting-list entry does not add to an order's ticket count. */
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
