import { expect, it } from 'vitest'
import { read } from '../../../testing/ticket-sheets'

const performancesIn = (lines: string[]) => read(lines).entries.map(entry => entry.performance)

it('takes each performance from the title above its rows, and assigns no rows to an unknown title', () => {
  const lines = [
    'Door list',
    'The Salt Road - Sat 27 March 2027 7.30pm',
    'Name,Seat,Price,Barcode',
    'Ann Lee,F1,20,100001',
    'Total,,20,',
    'Gala',
    'Fri 30 April 2027',
    'Name,Seat,Price,Barcode',
    'Cy Dee,F1,30,100002',
    'Quiz night',
    'Bo Ray,F2,30,100003',
  ]
  expect(read(lines)).toMatchObject({
    entries: [{ performance: 'play' }, { performance: 'gala' }],
    reasons: ['11 no-performance'],
  })
})

it('finds a date next to the name of a performance', () => {
  const rows = [
    '"Gala (30 Apr 2027, 8pm)",F1,20',
    '27/03/2027 19:30 Salt Road,F1,20',
    'Gala - 01/05/2027 20:00,F2,20',
  ]
  expect(performancesIn(['Performance,Seat,Price', ...rows])).toEqual(['gala', 'play'])
})

it('fills empty order and performance cells from above, but does not assign an anonymous sale to an earlier buyer', () => {
  const { entries, asked } = read([
    'Order,Name,Event,Seat,Price',
    'K1,Ann Lee,Gala,F1,20',
    ',,,F2,10',
    'K2,Bo Ray,,F3,20',
    ',,Gala,F4,20',
  ])
  expect(entries.map(({ order, performance }) => [order.number, order.buyer?.name, performance])).toEqual([
    ['K1', 'Ann Lee', 'gala'],
    ['K1', 'Ann Lee', 'gala'],
    ['K2', 'Bo Ray', 'gala'],
    [undefined, undefined, 'gala'],
  ])
  expect(asked).toMatchObject({ 'as-above': 'above' })
})

it('treats a plain date next to the performance date as the date of sale', () => {
  const { entries } = read([
    'Order,Date,Time,Show,Performance,Seat',
    'K1,13/11/2026,10:15,Gala,30/04/2027 20:00,F1',
  ])
  expect(entries).toMatchObject([{ performance: 'gala', order: { at: '2026-11-13T11:00:00.000Z' } }])
})

it('also fills an order down under a title', () => {
  const { entries } = read(['Gala', 'Order,Name,Seat,Price', 'K1,Ann Lee,F1,20', ',,F2,10'])
  expect(entries.map(({ order }) => order.buyer?.name)).toEqual(['Ann Lee', 'Ann Lee'])
})

it('splits an order’s total across its rows, and asks if that is uncertain', () => {
  const pricesIn = (heading: string, second: string, answer?: string) => {
    const lines = [
      `Order,Event,Seat,${heading}`,
      'K1,Gala,F1,48.00',
      `K1,Gala,F2,${second}`,
      'K2,Gala,F3,24.00',
    ]
    const { entries, asked } = read(lines, { 'sum-of': answer })
    return asked['sum-of'] === 'open' ? 'open' : entries.map(entry => entry.tickets[0]?.priceMinor)
  }
  expect(pricesIn('Order total', '48.00')).toEqual([24_00, 24_00, 24_00])
  expect(pricesIn('Total', '')).toEqual([24_00, 24_00, 24_00])
  expect(pricesIn('Total', '48.00')).toBe('open')
  expect(pricesIn('Total', '48.00', 'row')).toEqual([48_00, 48_00, 24_00])
  expect(pricesIn('Total', '12.00')).toEqual([48_00, 12_00, 24_00])
})

it('copies a party’s buyer and state to its other rows, even without order numbers or with ditto marks', () => {
  const { entries } = read([
    'Name,Event,Seat,Price,Status',
    'Flo King,Gala,F1,18,Reserved',
    ',,F2,18,',
    'Ben Gray,Gala,F3,18,Paid',
    'ditto,〃,F4,18,〃',
  ])
  expect(entries.map(({ order, state }) => `${order.buyer?.name} ${state}`)).toEqual([
    'Flo King unpaid',
    'Flo King unpaid',
    'Ben Gray paid',
    'Ben Gray paid',
  ])
})

it('recognises a show by its short name in a title', () => {
  expect(performancesIn(['Salt Road Sat 27 March 2027 7.30pm', 'Name,Seat,Price', 'Ann Lee,F1,20'])).toEqual([
    'play',
  ])
})
