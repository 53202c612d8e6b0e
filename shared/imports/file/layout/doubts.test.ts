import { expect, it } from 'vitest'
import { read } from '../../../testing/list-sheets'
import { read as readTickets } from '../../../testing/ticket-sheets'

it('asks about an unread column that casts doubt on a ticket, unless its row is cancelled anyway', () => {
  const lines = [
    'Order,Event,Seat,Status,Valid,Reason',
    'K1,Gala,F1,paid,yes,',
    'K2,Gala,F2,paid,no,',
    'K3,Gala,F3,cancelled,,Refunded by cheque',
  ]
  expect(Object.entries(readTickets(lines).asked).filter(([key]) => key.startsWith('status'))).toEqual([
    ['status:valid:-no', 'open'],
  ])
  const { entries } = readTickets(lines, { status: 'cancelled' })
  expect(entries.filter(entry => entry.state === 'paid').map(entry => entry.order.number)).toEqual(['K1'])
})

it('asks about a mark under a heading that may block a gift card or a customer', () => {
  const cards = 'Gift card,Balance,Frozen\n6001,20,No\n6002,20,Yes\n'
  expect(read(cards).asked).toMatchObject({ 'code-status:frozen': 'open' })
  expect(read(cards, { 'code-status': 'cancelled' }).entries.map(entry => 'isCancelled' in entry)).toEqual([
    false,
    true,
  ])
  const people = 'Name,Email,Newsletter,Gone away\nAnn Lee,a@example.org,yes,\nBo Ray,b@example.org,yes,Y\n'
  expect(read(people).asked).toMatchObject({ 'customer-status:gone-away': 'open' })
  expect(read(people, { 'customer-status': 'no' }).entries).toMatchObject(
    [true, false].map(isGiven => ({ consents: { newsletter: { isGiven } } })),
  )
})

it.each([
  ['Notes', 'With interval', { isOnSale: true }],
  ['Notes', 'Private hire - do not sell', { isOnSale: false }],
  ['Notes', 'CANCELLED', { isCancelled: true }],
  ['Published', 'FALSE', { isOnSale: false }],
  ['On sale from', '15.02.2027', { isOnSale: false }],
  ['On sale from', '15.11.2026', { isOnSale: true }],
])('reads a performance with “%s: %s” as %o', (heading, cell, entry) => {
  expect(read(`Show,Start,Price,${heading}\nGala,27.03.2027 19:30,20,${cell}\n`).entries).toMatchObject([
    entry,
  ])
})
