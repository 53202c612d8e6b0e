import { expect, it } from 'vitest'
import { read } from '../../testing/list-sheets'
import { read as readTickets } from '../../testing/ticket-sheets'

it('makes no ticket of a total, however it is named, and keeps a buyer whose name has that word', () => {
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

it('makes no gift card of a total, and no customer of a report’s last lines', () => {
  expect(read('Card number,Balance\n6001,20\nTotal outstanding,20\n').entries).toHaveLength(1)
  const people =
    'Name,Email\nPage Lee,\n1 record exported,\nReport generated 01/01/2027 by admin,\nPage 1 of 1,\n'
  expect(read(people).entries).toMatchObject([{ name: 'Page Lee' }])
})

it('takes a database’s empty date for none, and no consent from the future', () => {
  expect(read('Card number,Balance,Expiry\n6001,20,01/01/1900\n').entries).toEqual([
    { code: '6001', balanceMinor: 20_00, currency: 'EUR' },
  ])
  expect(read('Name,Newsletter,Consent date\nAnn Lee,yes,25/12/2030\n').reasons).toEqual(['2 future'])
})

it('takes a sum below zero off a total, and adds no words to it', () => {
  expect(read('Card number,Balance\n6001,50\n6002,-4.00\n6003,4 tickets\nTotal,46.00\n').asked).toEqual({})
})
