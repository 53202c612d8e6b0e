import { csvFile, csvText } from '#shared/base/csv'
import { joined, searchText, seeker } from '#shared/base/folded'
import { localAt } from '#shared/base/local-time'
import type { Concerned, ConcernedParty, MoneyPart } from '#shared/cancelling/contract'
import { amountOf, merged } from '#shared/drawers/figures'
import { seeksSeat } from '#shared/halls/typed-seat'
import type { ExportWords } from '#shared/languages/index'
import { isTypedNumber } from '#shared/orders/numbers'
import { hasOwnMethod, traitsOf } from '#shared/orders/payment-methods'
import { sum } from '#shared/orders/worth'
import { inCash } from '../../stores/terminal'
import { type AffectedPartyRow, byPerson, hasTick, partsOf } from './people'

export type CancellationListName = 'all' | 'phone' | 'bank'

const goesByBank = ({ method }: MoneyPart) => method === 'card' || method === 'transfer'

export const dueByBank = ({ money }: ConcernedParty): MoneyPart[] =>
  money.filter(
    refund => refund.state === 'due' && goesByBank(refund) && !refund.shop && !refund.throughStripe,
  )

/** The amounts that a row shows: the outstanding refunds, or the completed ones if none are outstanding. */
export function moneyShown({ money, keptTickets }: ConcernedParty): MoneyPart[] {
  const open = money.filter(({ state }) => state !== 'paid')
  return open.length > 0 || keptTickets > 0 ? open : money
}

/** A customer who has since visited the counter or booked the new date has already been informed. */
export const mustBeTold = ({ state, knowsDate }: ConcernedParty): boolean =>
  !knowsDate && !state.startsWith('other-date')

const isOn: Record<CancellationListName, (party: ConcernedParty, sendsMail: boolean) => boolean> = {
  all: () => true,
  phone: (party, sendsMail) =>
    mustBeTold(party) &&
    (party.mail ? party.mail === 'late' : Boolean(party.phone || (party.email && !sendsMail))),
  bank: party => dueByBank(party).length > 0,
}

/** Treats all tickets for a cancelled performance as void, even before the cancellation has been applied to the order. */
const asCancelled = (party: ConcernedParty): ConcernedParty => ({
  ...party,
  keptTickets: 0,
  state: party.keptTickets > 0 && party.state !== 'paying' ? 'being-cancelled' : party.state,
})

/** A list's rows. The phone list ends with waiting-list customers, who get no email and have no order number. */
export function rowsOn(
  list: CancellationListName,
  { event, parties, waiting, sendsMail = false }: Concerned,
): AffectedPartyRow[] {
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

/** The number of people on the phone list who have a phone number and have not been ticked off yet. */
export function stillToRing(concerned: Concerned): number {
  const rung = new Set(concerned.rung)
  return rowsOn('phone', concerned).filter(row => row.phone && !hasTick(row, rung)).length
}

/** Returns a predicate that matches a party by name, phone number, order number, old barcode, seat or last card digits. */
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

/** The amount that the venue currently owes, excluding tickets that are still valid. */
export function owedOf(concerned: Concerned) {
  const isOwed = ({ state }: MoneyPart) => (concerned.event.cancellation ? state !== 'paid' : state === 'due')
  const parties = concerned.parties
    .map(party => ({ ...party, money: party.money.filter(isOwed) }))
    .filter(({ money }) => money.length > 0)
  return { orders: parties.length, ...sumsOf({ ...concerned, parties }) }
}

/** The outstanding refunds by payment method, and the amount already refunded. Cash is rounded as it will be at the counter. */
export function sumsOf({ event, parties }: Concerned) {
  const money = parties.flatMap(party => party.money)
  const open = money.filter(refund => refund.state !== 'paid')
  return {
    openMinor: amountOf(open),
    cashMinor: sum(
      open
        .filter(refund => refund.method === 'cash')
        .map(refund => inCash(refund.amountMinor, event.currency)),
    ),
    bankMinor: amountOf(open.filter(goesByBank)),
    giftMinor: amountOf(open.filter(refund => refund.method === 'gift')),
    elsewhereMinor: amountOf(open.filter(refund => traitsOf(refund).isExternal)),
    ownMethods: merged(open.filter(hasOwnMethod), ['amountMinor'], ({ method }) => method),
    paidMinor: amountOf(money) - amountOf(open),
  }
}

/** Exports a list as CSV. The bank list has one line per amount, with the details that identify the payment. */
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
