import { describe, expect, it } from 'vitest'
import { heldPlace, heldSeat, picked } from '../../testing/tickets'
import { billOf, countByPriceType, labelOf, numbersInWords, seatNumber } from './bill'

describe('billOf', () => {
  it('adds the venue’s fee to every paid ticket, and reports the included tax', () => {
    const charges = {
      fee: { name: 'Counter fee', perTicketMinor: 150, currency: 'EUR' },
      tax: { name: 'VAT', basisPoints: 1_000 },
    }
    const discounts = [{ name: 'Half', code: 'HALF', amountMinor: 2_800 }]
    const bill = billOf(undefined, [picked(2)], { charges, discounts })
    expect(bill).toMatchObject({ ticketsMinor: 5_600, discounts, totalMinor: 5_600 - 2_800 + 300 })
    expect(bill.fees).toMatchObject([{ amountMinor: 300 }])
    expect(bill.taxes).toMatchObject([{ amountMinor: expect.any(Number) }])
  })

  it('applies a production’s own tax and fee to its tickets, and the venue’s to the rest', () => {
    const fee = { name: 'Fee', perTicketMinor: 2_00, currency: 'EUR' }
    const gala = { tax: { name: 'VAT', basisPoints: 500 }, fee: { ...fee, perTicketMinor: 3_50 } }
    const charges = { fee, tax: { name: 'VAT', basisPoints: 2_000 }, productions: { gala } }
    const picks = [picked(1), { ...picked(1), eventId: 'gala-2', productionId: 'gala' }]
    expect(billOf(undefined, picks, { charges, discounts: [] })).toMatchObject({
      totalMinor: 61_50,
      fees: [{ amountMinor: 5_50 }],
      taxes: [{ amountMinor: 5_00 }, { amountMinor: 1_50 }],
    })
  })

  it('is empty at first', () => {
    expect(billOf(undefined, [])).toMatchObject({
      groups: [],
      ticketCount: 0,
      totalMinor: 0,
      currency: undefined,
    })
  })

  it('lists seats individually and general admission places by count', () => {
    const basket = { currency: 'EUR', lines: [heldSeat(9), heldPlace(1), heldSeat(10), heldPlace(2)] }
    const bill = billOf(basket, [])
    expect(bill).toMatchObject({ ticketCount: 4, totalMinor: 2 * 6_800 + 2 * 2_800, currency: 'EUR' })
    expect(bill.groups).toHaveLength(1)
    expect(bill.groups[0]?.lines).toMatchObject([
      { kind: 'seat', seat: { slot: 9 } },
      { kind: 'places', count: 2, held: [{ slot: 1 }, { slot: 2 }] },
      { kind: 'seat', seat: { slot: 10 } },
    ])
  })

  it('combines picked and held tickets, grouped by event', () => {
    const bill = billOf({ currency: 'EUR', lines: [heldSeat(9)] }, [picked(2, { eventId: 'other' })])
    expect(bill).toMatchObject({ ticketCount: 3, totalMinor: 6_800 + 2 * 2_800 })
    expect(bill.groups.map(group => group.eventId)).toEqual(['suites', 'other'])
    expect(bill.groups[1]?.lines).toMatchObject([{ kind: 'places', count: 2, held: [] }])
  })
})

describe('seatNumber', () => {
  it('is the last word of the label', () => {
    expect(seatNumber(heldSeat(9))).toBe('9')
  })
})

describe('countByPriceType', () => {
  it('counts the matching held and picked tickets together', () => {
    const held = [heldSeat(9), heldSeat(10, { priceType: 'child' }), heldSeat(1, { eventId: 'other' })]
    const counts = countByPriceType(held, [picked(2)], ticket => ticket.eventId === 'suites')
    expect([...counts]).toEqual([
      ['adult', 3],
      ['child', 1],
    ])
  })
})

describe('labelOf', () => {
  const label = (...[lines, picks = []]: [Parameters<typeof heldSeat>[0][], ReturnType<typeof picked>[]?]) =>
    labelOf(billOf({ currency: 'EUR', lines: lines.map(slot => heldSeat(slot)) }, picks))

  it('lists the seats of a single row, and otherwise gives a count', () => {
    expect(label([9])).toBe('Row F, seat 9')
    expect(label([9, 10])).toBe('Row F, seats 9–10')
    expect(label([11, 9, 10])).toBe('Row F, seats 9–11')
    expect(label([9, 11, 13])).toBe('Row F, seats 9, 11, 13')
    expect(label([], [picked(2)])).toBe('2 × Floor standing')
    expect(label([9], [picked(2)])).toBe('3 tickets')
  })
})

describe('numbersInWords', () => {
  it.each([
    [['9', '11', '10'], '9–11'],
    [['9', '11'], '9, 11'],
    [['3'], '3'],
    [['A3'], 'A3'],
  ])('formats %j as “%s”', (numbers, words) => expect(numbersInWords(numbers)).toBe(words))
})

it('prices picked parties like the terminal does, and reports a price with too few tickets', () => {
  const family = { priceType: 'family', priceMinor: 50_03, party: 4 }
  expect(billOf(undefined, [picked(8, family)])).toMatchObject({ totalMinor: 100_06, unmet: undefined })
  expect(billOf(undefined, [picked(9, { fromCount: 10 })]).unmet).toMatchObject({ rule: 'from', has: 9 })
})
