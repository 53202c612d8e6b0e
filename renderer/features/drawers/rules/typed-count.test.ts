import { expect, it } from 'vitest'
import { countedOf, figureOf, isBlank, linesOf } from './typed-count'

const euro = { currencies: ['EUR'], hasVouchers: true, cardMachines: ['T01'] }
const lines = linesOf(euro, false)
const figure = (name: string, text: string) =>
  lines.filter(line => line.name === name).map(line => figureOf(line, { [name]: text }))

it('adds notes and coins up, and keeps vouchers and card machines out of the cash', () => {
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

it.each(['x', '1o', '-1', '1.5', '100000'])('reads no quantity in %s', text => {
  expect(figure('EUR 5000', text)).toEqual([undefined])
})

it('takes one sum by choice, and for a currency whose notes it does not know', () => {
  const typed = { EUR: '184.5', 'EUR 5000': '2' }
  expect(countedOf(linesOf(euro, true), typed)).toEqual({ cash: { EUR: 184_50 } })
  expect(linesOf({ ...euro, currencies: ['KWD'] }, false)[0]).toMatchObject({ is: 'sum' })
})

it('tells a count of nothing from no count', () => {
  expect([isBlank(lines, { vouchers: '2' }), isBlank(lines, { 'EUR 1': '0' })]).toEqual([true, false])
})
