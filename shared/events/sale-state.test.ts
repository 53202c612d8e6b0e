import { expect, it } from 'vitest'
import { type EventSalePeriod, leadingSale, saleStateOf } from './sale-state'

const at = (time: string) => `2026-12-01T${time}:00Z`
const sale: EventSalePeriod = {
  status: 'on-sale',
  start: at('19:30'),
  end: at('22:00'),
  salesFrom: at('10:00'),
}

it.each([
  ['09:59', 'not-yet'],
  ['10:00', 'on-sale'],
  ['21:59', 'on-sale'],
  ['22:00', 'ended'],
])('at %s a sale is %s', (time, state) => expect(saleStateOf(sale, Date.parse(at(time)))).toBe(state))

it('represents a run by the date that is on sale or opens first', () => {
  const nowMs = Date.parse(at('08:00'))
  const [sooner, open] = [
    { ...sale, salesFrom: at('09:00') },
    { ...sale, salesFrom: at('07:00') },
  ]
  const closed: EventSalePeriod = { ...sale, status: 'closed' }
  expect(leadingSale([closed, sale, sooner], nowMs)).toBe(sooner)
  expect(leadingSale([sooner, open], nowMs)).toBe(open)
  expect(leadingSale([{ ...sale, status: 'cancelled' }, closed], nowMs)).toBe(closed)
})
