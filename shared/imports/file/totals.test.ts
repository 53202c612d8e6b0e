import { expect, it } from 'vitest'
import { read } from '../../testing/list-sheets'
import { read as readTickets } from '../../testing/ticket-sheets'

it('does not turn a total into a ticket, whatever its label, and keeps a buyer with “Total” in their name', () => {
  const { entries, asked } = readTickets([
    'Booking,Show,Seat,Price,Name',
    'K1,Salt Road,F1,18.00,Total Fitness',
    'Total for The Salt Road,,,18.00,',
    'K2,Gala,F1,20.00,Ann Lee',
    ',Gala total,,20.00,',
    'TOTAL (2 tickets),,,38.00,',
  ])
  expect([entries.map(entry => entry.order.number), asked.sums]).toEqual([['K1', 'K2'], undefined])
})

it('does not turn a total into a gift card, or a report’s footer into customers', () => {
  expect(read('Card number,Balance\n6001,20\nTotal outstanding,20\n').entries).toHaveLength(1)
  const people =
    'Name,Email\nPage Lee,\n1 record exported,\nReport generated 01/01/2027 by admin,\nPage 1 of 1,\n'
  expect(read(people).entries).toMatchObject([{ name: 'Page Lee' }])
})

it('treats a database’s null date as empty, and rejects consent dated in the future', () => {
  expect(read('Card number,Balance,Expiry\n6001,20,01/01/1900\n').entries).toEqual([
    { code: '6001', balanceMinor: 20_00, currency: 'EUR' },
  ])
  expect(read('Name,Newsletter,Consent date\nAnn Lee,yes,25/12/2030\n').reasons).toEqual(['2 future'])
})

it('subtracts a negative amount from a total, and ignores text', () => {
  expect(read('Card number,Balance\n6001,50\n6002,-4.00\n6003,4 tickets\nTotal,46.00\n').asked).toEqual({})
})
