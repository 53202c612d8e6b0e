import { expect, it } from 'vitest'
import type { ConcernedParty } from '#shared/cancelling/contract'
import { byPerson } from './people'

const party = (number: string, name: string, more: Partial<ConcernedParty>): ConcernedParty => ({
  orderId: number,
  number,
  name,
  tickets: 2,
  keptTickets: 0,
  state: 'due',
  knowsDate: false,
  money: [{ method: 'cash', amountMinor: 10_00, state: 'due' }],
  ...more,
})

it('gives each person one row regardless of phone number format, and keeps namesakes and hotel guests separate', () => {
  const phone = '087 555 0112'
  const rows = byPerson([
    party('1', 'Ada Young', { phone }),
    party('2', 'ada young', { phone: '+353 87 5550112', email: 'ada@example.org' }),
    party('3', 'Ada Young', { phone: '087 555 0999' }),
    party('4', 'Ben Zorn', { phone }),
    party('', 'Ada Young', { phone, state: 'waiting', money: [] }),
  ])
  expect(rows).toMatchObject([
    { number: '1 2', tickets: 4, email: 'ada@example.org', money: { length: 2 }, parts: { length: 3 } },
    { number: '3' },
    { number: '4' },
  ])
})
