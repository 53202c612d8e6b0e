import { csvFile, csvText } from '#shared/base/csv'
import { joined, searchText, seeker } from '#shared/base/folded'
import { localAt } from '#shared/base/local-time'
import type { Concerned, ConcernedParty, MoneyPart } from '#shared/cancelling/contract'
import { amountOf } from '#shared/drawers/figures'
import { seeksSeat } from '#shared/halls/typed-seat'
import type { ExportWords } from '#shared/languages/index'
import { isElsewhere } from '#shared/orders/elsewhere'
import { isTypedNumber } from '#shared/orders/numbers'
import { sum } from '#shared/orders/worth'
import { inCash } from '../../stores/terminal'
import { byPerson, hasTick, partsOf, type AffectedPartyRow } from './people'

export type CancellationListName = 'all' | 'phone' | 'bank'

const goesByBank = ({ method }: MoneyPart) => method === 'card' || method === 'transfer'

export const dueByBank = ({ money }: ConcernedParty): MoneyPart[] =>
  money.filter(refund => refund.state === 'due' && goesByBank(refund) && !refund.shop)

/** The money that a row shows: what has not gone back yet, or what has if that is all. */
export function moneyShown({ money, keptTickets }: ConcernedParty): MoneyPart[] {
  const open = money.filter(({ state }) => state !== 'paid')
  return open.length > 0 || keptTickets > 0 ? open : money
}

/** Whoever has been at the window since, or booked for the new date, knows already. */
export const mustBeTold = ({ state, knowsDate }: ConcernedParty): boolean =>
  !knowsDate && !state.startsWith('other-date')

const isOn: Record<CancellationListName, (party: ConcernedParty, sendsMail: boolean) => boolean> = {
  all: () => true,
  phone: (party, sendsMail) =>
    mustBeTold(party) &&
    (party.mail ? party.mail === 'late' : Boolean(party.phone || (party.email && !sendsMail))),
  bank: party => dueByBank(party).length > 0,
}

/** Nobody keeps a ticket of a cancelled performance, even before the cancellation has reached their order. */
const asCancelled = (party: ConcernedParty): ConcernedParty => ({
  ...party,
  keptTickets: 0,
  state: party.keptTickets > 0 && party.state !== 'paying' ? 'being-cancelled' : party.state,
})

/** A list's rows. The telephone list ends with the waiting list, whose people get no email and have no order's number. */
export function rowsOn(list: CancellationListName, { event, parties, waiting, sendsMail = false }: Concerned): AffectedPartyRow[] {
  const listed = (event.cancellation ? parties.map(asCancelled) : parties).filter(party =>
    isOn[list](party, sendsMail),
  )
  if (list !== 'phone') return listed
  const waiters = waiting.map(
    (entry): ConcernedParty => ({
      ...entry,
      orderId: entry.partyId,
      number: '',
      state: 'waiting',
      keptTickets: 0,
      knowsDate: false,
      money: [],
    }),
  )
  const byPhone = listed.toSorted((one, other) => Number(!one.phone) - Number(!other.phone))
  return byPerson([...byPhone, ...waiters])
}

/** How many people on the telephone list have a number, and no tick. */
export function stillToRing(concerned: Concerned): number {
  const rung = new Set(concerned.rung)
  return rowsOn('phone', concerned).filter(row => row.phone && !hasTick(row, rung)).length
}

/** Whether a typed name, telephone, order number, old barcode, seat or end of a card's number is a party's. */
export function fitting(sought: string): (party: ConcernedParty) => boolean {
  const [answers, isSeat] = [seeker(sought), seeksSeat(sought)]
  return ({ name = '', phone, number, oldCodes = [], seats = [], money }) =>
    sought === '' ||
    isTypedNumber(sought, number) ||
    (sought.includes('-') && number.includes(sought.toUpperCase())) ||
    oldCodes.some(oldCode => joined(oldCode) === joined(sought)) ||
    answers(searchText(name, { phone })) ||
    seats.some(isSeat) ||
    money.some(({ cardLastFour }) => cardLastFour?.split(' / ').includes(sought))
}

/** What the venue owes now, without the money of tickets that are still valid. */
export function owedOf(concerned: Concerned) {
  const isOwed = ({ state }: MoneyPart) => (concerned.event.cancellation ? state !== 'paid' : state === 'due')
  const parties = concerned.parties
    .map(party => ({ ...party, money: party.money.filter(isOwed) }))
    .filter(({ money }) => money.length > 0)
  return { orders: parties.length, ...sumsOf({ ...concerned, parties }) }
}

/** The money that has not gone back, by its way, and the money that has. Cash is rounded as the window will pay it. */
export function sumsOf({ event, parties }: Concerned) {
  const money = parties.flatMap(party => party.money)
  const open = money.filter(refund => refund.state !== 'paid')
  return {
    openMinor: amountOf(open),
    cashMinor: sum(
      open.filter(refund => refund.method === 'cash').map(refund => inCash(refund.amountMinor, event.currency)),
    ),
    bankMinor: amountOf(open.filter(goesByBank)),
    giftMinor: amountOf(open.filter(refund => refund.method === 'gift')),
    elsewhereMinor: amountOf(open.filter(isElsewhere)),
    paidMinor: amountOf(money) - amountOf(open),
  }
}

/** A list as a file. The bank's has a line for each sum, with what identifies its payment. */
export function listAsCsv(
  list: CancellationListName,
  concerned: Concerned,
  words: ExportWords,
  timeZone: string,
): string {
  const { exportText, format } = words
  const { headings, bankHeadings, ticketHeadings, states } = exportText.cancelling
  const { currency } = concerned.event
  const listed = rowsOn(list, concerned)
  const who = ({ number, name = '', phone = '', email = '' }: ConcernedParty) =>
    [number, name, phone, email].map(csvText)
  const money = (minor: number) => [format.amountText(minor, currency), currency]
  const lines =
    list === 'bank'
      ? [
          [...headings, ...bankHeadings],
          ...listed.flatMap(party =>
            dueByBank(party).map(({ amountMinor, method, paidAt, cardLastFour = '', reference = '' }) => [
              ...who(party),
              ...money(amountMinor),
              exportText.tables.values[method] ?? method,
              paidAt ? localAt(Date.parse(paidAt), timeZone).replace('T', ' ') : '',
              cardLastFour,
              csvText(reference),
            ]),
          ),
        ]
      : [
          [...headings, ...ticketHeadings],
          ...listed.map(party => [
            ...who(party),
            ...money(amountOf(moneyShown(party))),
            String(party.tickets),
            [...new Set(partsOf(party).map(part => states[part.state]))].join(' / '),
          ]),
        ]
  return csvFile(lines, format)
}
