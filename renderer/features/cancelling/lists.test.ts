import { expect, it } from 'vitest'
import type { ConcernedParty, MoneyPart } from '#shared/cancelling/contract'
import { dueByBank, moneyShown } from './lists'

const settled: MoneyPart = { method: 'gift', amountMinor: 38_00, state: 'paid' }
const due: MoneyPart = { method: 'cash', amountMinor: 76_00, state: 'due' }
const party = (...money: MoneyPart[]): ConcernedParty => ({
  orderId: 'order',
  number: 'T01-000004',
  tickets: 3,
  keptTickets: 0,
  state: 'due',
  knowsDate: false,
  money,
})

it('hides settled amounts while a refund is still due', () => {
  expect(moneyShown(party(settled, due))).toEqual([due])
  expect(moneyShown(party(settled))).toEqual([settled])
})

it('leaves every refund through Stripe off the bank list', () => {
  const card: MoneyPart = { ...due, method: 'card' }
  const others = (['ready', 'needs-card', 'disputed', 'refunded'] as const).map(throughStripe => ({
    ...card,
    throughStripe,
  }))
  expect(dueByBank(party(card, ...others))).toEqual([card])
})
