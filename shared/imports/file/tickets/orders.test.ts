import { expect, it } from 'vitest'
import { read } from '../../../testing/ticket-sheets'

it('keeps an order’s other attendees in its note, and does not group sales by a placeholder order number', () => {
  const rows = ['K1,F1,Ann Lee', 'K1,F2,Bo Ray', 'BOX,F3,Cy Dee', 'BOX,F4,Di Fox']
  const { entries } = read(['Salt Road', 'Order,Seat,Name', ...rows])
  expect(entries.map(({ order }) => [order.buyer?.name, order.notes])).toEqual([
    ['Ann Lee', 'Bo Ray'],
    ['Ann Lee', 'Bo Ray'],
    ['Cy Dee', undefined],
    ['Di Fox', undefined],
  ])
})

it('reads a barcode as a scanner would, and ignores placeholders', () => {
  const rows = ['K1,F1,not printed', 'K2,F2,0', 'K3,F3,*900003*', 'K4,F4,900004.0']
  const { entries } = read(['Salt Road', 'Order,Seat,Barcode', ...rows])
  expect(entries.map(entry => entry.tickets[0]?.code)).toEqual([undefined, undefined, '900003', '900004'])
})

it('does not assign a matinee ticket to that day’s evening performance', () => {
  const rows = ['Eve', 'Mat'].map((time, n) => `K${n},Salt Road,27/03/2027,${time},F1`)
  expect(read(['Order,Event,Date,Time,Seat', ...rows]).reasons).toEqual(['3 no-performance'])
})

it('does not group rows without a name, and keeps their telephone numbers', () => {
  const rows = ['F1-2,,07700 900401', 'F3,,07700 900402', 'F4,,', 'F5,Ann Lee,']
  const { entries } = read(['Salt Road', 'Seats,Name,Phone,Total', ...rows.map(row => `${row},20`)])
  expect(new Set(entries.map(entry => entry.order.key)).size).toBe(4)
  expect(entries.map(entry => entry.order.notes)).toEqual([
    '07700 900401',
    '07700 900402',
    undefined,
    undefined,
  ])
})

it('attaches an unpaid row’s note only to its reservation, and notes a refunded amount', () => {
  const rows = ['F1,Vic Webb,Y,20,5,', 'F2,Vic Webb,N,20,,still owes for this one']
  const { entries, asked } = read(['Salt Road', 'Seats,Name,Paid,Total,Refunded,Notes', ...rows])
  expect(entries.map(entry => entry.order.notes)).toEqual(['Refunded: 5', 'still owes for this one'])
  expect(asked).toHaveProperty('refunded-sum')
})

it('keeps a buyer’s organisation and second number in the customer notes, separate from the order note', () => {
  const { entries } = read([
    'Salt Road',
    'Seats,School,Name,Phone,Mobile,Notes,Total',
    'F1,St Mary,Pat Shaw,030 5550001,0171 5550002,By coach,20',
    'F2,Rotary,,,,,20',
  ])
  expect(entries.map(entry => entry.order)).toMatchObject([
    { notes: 'By coach', buyer: { name: 'Pat Shaw', notes: 'St Mary\n0171 5550002' } },
    { buyer: { name: 'Rotary' } },
  ])
})

it.each(['HB200011/HB200012/HB200013', 'HB200011-HB200013'])(
  'gives each ticket its own barcode from %s',
  cell => {
    const { entries } = read(['Salt Road', 'Order,Seats,Barcode', `K1,F1-3,${cell}`])
    expect(entries[0]?.tickets.map(ticket => ticket.code)).toEqual(['HB200011', 'HB200012', 'HB200013'])
  },
)

it.each(['Stalls A1-F12', 'Stalls F9 (was F12)'])('does not reduce “%s” to its last seat', cell => {
  expect(read(['Order,Event,Seats,Total', `K1,Salt Road,${cell},540`]).reasons).toEqual(['2 no-seat'])
})

it('reports a discount on a whole order, and a family ticket without seats', () => {
  const { reasons, asked } = read([
    'Order,Event,Item,Price',
    'K1,Loud Night,Family of 4,24',
    'K1,Loud Night,Discount,-12',
  ])
  expect([reasons, asked]).toMatchObject([['3 order-discount'], { 'for-several': 'one' }])
})

it('reads a booking sheet whose “No.” column is the ticket count', () => {
  const { entries, reasons } = read([
    'Name,Show,Seats,No.,Amount',
    'Ann Lee,Salt Road,F1-2,2,36',
    'Bo Ray,Salt Road,F3-5,2,36',
  ])
  expect([entries.length, reasons]).toEqual([1, ['3 seat-count']])
})

it('puts an agency’s standing tickets in its allocation, and asks whether the list is final once the agency is chosen', () => {
  const lines = ['Order,Barcode,Event,Price', 'A1,770001,Late Club,12']
  expect(read(lines).seats).toEqual(['Floor'])
  expect(read(lines, { seller: 'agency:Ticketline' })).toMatchObject({
    seats: ['Benches'],
    asked: { final: 'no' },
  })
  expect(read(['Order,Event,Seat', 'A1,Gala,F1']).asked).not.toHaveProperty('final')
})

it('asks about a name with extra words, and does not mistake a dinner for the performance', () => {
  const lines = [
    'Order,Event,Date,Seat',
    'K1,The Salt Road (relaxed),27.03.2027,F1',
    'K2,Salt Road dinner,27.03.2027,F2',
  ]
  const { asked, reasons } = read(lines)
  expect([asked['performance:the-salt-road-(relaxed)-27.03.2027'], reasons]).toEqual([
    'play',
    ['3 no-performance'],
  ])
})

it('counts a party described in words, but does not guess a count from a name or status', () => {
  const rows = ['Al Bo,Loud Night,2 adults 1 child', 'Cy Do +2,Loud Night,', 'Ed Fa,Loud Night,2 cancelled']
  const { seats, reasons } = read(['Name,Event,Tickets', ...rows])
  expect([seats.length, reasons]).toEqual([3, ['3 how-many', '4 number']])
})

it('uses the voucher as the order number if every row has one', () => {
  const { entries } = read([
    'Voucher,Name,Event,Tickets,Gross',
    'A-2,Bo Two,Loud Night,2,36',
    'A-4,Bo Two,Loud Night,2,36',
  ])
  expect(entries.map(entry => entry.order.number)).toEqual(['A-2', 'A-4'])
})

it('asks separately for each kind of hall where to put rows without a seat', () => {
  const { asked } = read(['Order,Event,Type', 'K1,Late Club,Adult', 'K2,Salt Road,Adult'])
  expect(asked).toMatchObject({ 'no-seat:adult': 'floor', 'no-seat:adult-the-salt-road': 'free' })
})

it.each(['88004 88005', '88004-88005', '88004/88005'])('reads %s as the barcodes of two tickets', cell => {
  const { entries, asked } = read(['Order,Event,Seats,Barcodes', `K1,Gala,F1-2,${cell}`, 'K2,Gala,F3,88006'])
  expect([entries[0]?.tickets.map(ticket => ticket.code), asked['lost-zeros']]).toEqual([
    ['88004', '88005'],
    undefined,
  ])
})

it('does not create a customer from a placeholder name, and reports a sale dated in the future', () => {
  const { entries, asked } = read([
    'Order,Event,Seat,Name,Order date',
    'K1,Gala,F 1 - F 2,Walk-up sale,2099-01-01',
  ])
  expect([entries[0]?.order.buyer, entries[0]?.tickets.length, asked['sold-ahead']]).toEqual([
    undefined,
    2,
    'undated',
  ])
})

it.each([
  ['Group of 4', 'one'],
  ['Admit 2', 'one'],
  ['2 for 1', 'one'],
  ['Under 16', undefined],
  ['60+', undefined],
])('warns that “%s” may be for several people', (name, answer) => {
  expect(read(['Order,Event,Ticket type,Qty', `K1,Loud Night,${name},1`]).asked['for-several']).toBe(answer)
})

it('keeps text in the barcode column as a note, and treats “Not checked in” as not scanned', () => {
  const rows = ['K1,Gala,F1,880041,', 'K2,Gala,F2,880042,Not checked in', 'K3,Gala,F3,e-ticket,']
  const { entries, asked } = read(['Order,Event,Seat,Barcode,Checked in', ...rows])
  expect([entries[2]?.tickets[0]?.code, entries[2]?.order.notes, asked.scanned]).toEqual([
    undefined,
    'e-ticket',
    undefined,
  ])
})

it('asks about a performance whose name includes a different year', () => {
  expect(read(['Order,Event,Seat', 'K1,Gala 2019,F1']).asked).toHaveProperty(['performance:gala-2019'])
})

it('keeps tickets without seat numbers in their section', () => {
  expect(read(['Order,Event,Section,Qty', 'K1,Gala,Circle,2']).seats).toEqual(['Circle', 'Circle'])
})

it('adds a row with a barcode but no order to the order above, even if it repeats the performance', () => {
  const { entries } = read([
    'Order,Barcode,Event,Seat,Status',
    'K1,550013,Gala,F1,Unpaid',
    ',550014,Gala,F2,',
  ])
  expect(entries.map(entry => `${entry.order.number} ${entry.state}`)).toEqual(['K1 unpaid', 'K1 unpaid'])
})

it('adds merchandise to the order note, even if its name is in the show column', () => {
  const { entries, reasons } = read([
    'Ref,Show,Ticket code,Price',
    'K1,Loud Night,880041,20',
    'K1,Souvenir programme,,5',
  ])
  expect([entries.map(entry => entry.order.notes), reasons]).toEqual([['Souvenir programme 5.00'], []])
})

it('marks only as many of a party’s tickets as the old system scanned', () => {
  const scannedOn = (day: string) =>
    read(['Order,Event,Seats,Scanned', 'K1,Gala,F1-3,2 of 3'], {}, day).entries[0]?.tickets.map(
      ticket => ticket.wasScanned,
    )
  expect(scannedOn('2027-04-30T17:00Z')).toEqual([true, true, undefined])
  const counted = read(['Order,Event,Seats,Checked in', 'K1,Gala,F1-3,1', 'K2,Gala,F4-6,2'], {}, '2027-04-30')
  expect(counted.entries.map(entry => entry.tickets.filter(one => one.wasScanned).length)).toEqual([1, 2])
  expect(scannedOn('2027-04-20T17:00Z')).toEqual([undefined, undefined, undefined])
})

it('does not turn merchandise in an item list into tickets, and finds each ticket’s area', () => {
  const rows = [
    'K1,Late Club,"1 x Floor, 1 x Floor bench, 1 x Programme",40',
    'K1,Late Club,1 x Donation,5',
    'K2,Late Club,2 x Floor bench,40',
  ]
  const { entries, seats } = read(['Order,Event,Order items,Total', ...rows])
  expect([seats, entries[0]?.order.notes]).toEqual([
    ['Floor', 'Benches', 'Benches', 'Benches'],
    '1 x Programme · Donation 5.00',
  ])
})

it('finds the date in the middle of a title', () => {
  const { entries } = read(['Door list: Loud Night 20/05/2027 (Leeside),,', 'Name,Qty,Total', 'Ann Lee,2,30'])
  expect(entries).toMatchObject([{ performance: 'gig' }])
})

it.each([
  ['Tickets', '"1 x Adult, 2 x Under 16s"', ['Adult', 'Under 16s', 'Under 16s']],
  ['Tickets', '1 Adult 1 Over 65', ['Adult', 'Over 65']],
  ['Tickets', '1 Under 5s', ['Under 5s']],
  ['Adults,Over 60s', '1,1', ['Adults', 'Over 60s']],
])('does not mistake an age under %s for a ticket count: %s', (headings, cells, names) => {
  const [entry] = read([`Order,Event,${headings}`, `K1,Loud Night,${cells}`]).entries
  expect(entry?.tickets.map(ticket => ticket.priceName)).toEqual(names)
})

it('does not mistake merchandise in a standing section for a ticket, or a ticket’s code and balance for a gift card', () => {
  const rows = [
    'K1,Loud Night,20/05/2027,Floor,Adult incl. programme,16,0,880041',
    'K1,Loud Night,20/05/2027,Floor,Cloakroom,2,0,880042',
  ]
  const { entries } = read(['Order,Show,Date,Section,Ticket,Total,Balance due,Code', ...rows])
  expect(entries.map(entry => [entry.priceName, entry.order.notes])).toEqual([
    ['Adult incl. programme', 'Cloakroom 2.00'],
  ])
})
