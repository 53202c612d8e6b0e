import { expect, it } from 'vitest'
import { countedOf, figureOf, isBlank, linesOf } from './typed-count'

const euro = { currencies: ['EUR'], hasVouchers: true, cardMachines: ['T01'] }
const lines = linesOf(euro, false)
const figure = (name: string, text: string) =>
  lines.filter(line => line.name === name).map(line => figureOf(line, { [name]: text }))

it('adds up notes and coins, and excludes vouchers and card machines from the cash total', () => {
  const typed = { 'EUR 5000': '2', 'EUR 20': ' 3 ', 'EUR 1': '0', vouchers: '4', 'machine T01': '-12,50' }
  expect(countedOf(lines, typed)).toEqual({
    cash: { EUR: 100_60 },
    pieces: [
      { currency: 'EUR', valueMinor: 50_00, count: 2 },
      { currency: 'EUR', valueMinor: 20, count: 3 },
    ],
    vouchers: 4,
    cardMachines: [{ terminalId: 'T01', amountMinor: -12_50 }],
  })
})

it.each(['x', '1o', '-1', '1.5', '100000'])('rejects %s as a quantity', text => {
  expect(figure('EUR 5000', text)).toEqual([undefined])
})

it('accepts a single total on request, or when the currency’s denominations are unknown', () => {
  const typed = { EUR: '184.5', 'EUR 5000': '2' }
  expect(countedOf(linesOf(euro, true), typed)).toEqual({ cash: { EUR: 184_50 } })
  expect(linesOf({ ...euro, currencies: ['KWD'] }, false)[0]).toMatchObject({ is: 'sum' })
})

it('distinguishes a count of zero from no count', () => {
  expect([isBlank(lines, { vouchers: '2' }), isBlank(lines, { 'EUR 1': '0' })]).toEqual([true, false])
})
