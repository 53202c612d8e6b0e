import { Link } from 'wouter'
import { readableAddress } from '#shared/base/readable-address'
import type { MoneyPart } from '#shared/cancelling/contract'
import { placesBySection } from '../../sale/rules/row-seats'
import { Tag } from '../../ui/chip'
import { shortDay } from '../../ui/dates'
import { orderPath } from '../../ui/paths'
import type { DataTableColumn } from '../../ui/table'
import { count, formatMoney } from '../../ui/text'
import { customersText, laterText, ordersText } from '../../ui/text/later'
import { methodLabel } from '../../ui/text/method-names'
import { type CancellationListName, dueByBank, moneyShown } from './lists'
import { type AffectedPartyRow, partsOf } from './people'

const { columns: titles, states, figures } = laterText.cancellingText

const seatsShown = 6

const shown = {
  all: ['name', 'number', 'tickets', 'money', 'state'],
  phone: ['name', 'phone', 'email', 'number', 'tickets', 'money'],
  bank: ['name', 'number', 'payment', 'money'],
} as const

/** An address that is too long for its column wraps before the @. */
function Address({ address }: { address: string }) {
  const at = address.lastIndexOf('@')
  return (
    <>
      {address.slice(0, at)}
      <wbr />
      {address.slice(at)}
    </>
  )
}

export function columnsOf(
  list: CancellationListName,
  currency: string,
  timeZone: string,
): DataTableColumn<AffectedPartyRow>[] {
  const payment = ({ paidAt, cardLastFour, reference }: MoneyPart) =>
    [paidAt && shortDay(paidAt, timeZone), cardLastFour && ordersText.lastFour(cardLastFour), reference]
      .filter(Boolean)
      .join(' · ')
  const columns: Record<
    (typeof shown)[CancellationListName][number],
    Omit<DataTableColumn<AffectedPartyRow>, 'id' | 'title'>
  > = {
    name: {
      className: 'wrap-anywhere min-w-32',
      cell: ({ name, isErased, seats = [] }) => (
        <>
          <bdi className={name ? 'text-label' : 'text-ink-soft'}>
            {name ?? (isErased ? customersText.erased : ordersText.noBuyer)}
          </bdi>{' '}
          {list === 'all' && (
            <span className="text-ink-soft text-meta">{placesBySection(seats, seatsShown)}</span>
          )}
        </>
      ),
    },
    phone: { className: 'select-text whitespace-nowrap', cell: party => party.phone },
    email: {
      className: 'wrap-anywhere select-text',
      cell: ({ email, mail }) => (
        <>
          {email && <Address address={readableAddress(email) ?? email} />}
          {mail === 'late' && <p className="text-meta text-warn">{laterText.cancellingText.mailLate}</p>}
        </>
      ),
    },
    number: {
      className: 'whitespace-nowrap',
      cell: row =>
        partsOf(row).map(({ orderId, number, state }) => (
          <div key={orderId}>
            {state === 'waiting' ? (
              states.waiting
            ) : (
              <Link
                href={orderPath(orderId)}
                className="text-accent underline print:text-ink print:no-underline"
              >
                {number}
              </Link>
            )}
          </div>
        )),
    },
    tickets: {
      align: 'end',
      cell: ({ tickets, keptTickets }) =>
        keptTickets > 0 && keptTickets < tickets
          ? laterText.cancellingText.keptOf(keptTickets, tickets)
          : count(tickets),
    },
    payment: {
      className: 'select-text whitespace-pre-line',
      cell: party => dueByBank(party).map(payment).join('\n'),
    },
    money: {
      align: 'end',
      className: 'whitespace-pre',
      cell: party =>
        (list === 'bank' ? dueByBank(party) : moneyShown(party))
          .map(({ amountMinor, method, shop, throughStripe, state }) => {
            const way = party.state.startsWith('other-date')
              ? ''
              : (shop ?? (throughStripe ? 'Stripe' : methodLabel(method)))
            // The phone list has no status column.
            return `${list === 'phone' && state === 'paid' ? figures.paid : way}  ${formatMoney(amountMinor, currency)}`
          })
          .join('\n'),
    },
    state: {
      cell: ({ state }) => (
        <Tag tone={['due', 'paying', 'no-place'].includes(state) ? 'warn' : 'neutral'}>{states[state]}</Tag>
      ),
    },
  }
  return shown[list].map(id => ({ id, title: titles[id], ...columns[id] }))
}
