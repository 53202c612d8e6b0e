import { expect, it } from 'vitest'
import type { AuditRecord } from '../../../data/keyspace'
import { laterOf } from './lacks'

it('counts the money of a sale whose record has no posting', () => {
  const detail: AuditRecord['detail'] = {
    number: 'P5-1-000007',
    totalMinor: 42_00,
    currency: 'EUR',
    tickets: 2,
  }
  expect(laterOf({ ledgers: {} }, { action: 'sale', subject: 'order:7', detail } as AuditRecord)).toEqual({
    kind: 'orders',
    thing: 'order:7',
    paid: { currency: 'EUR', amountMinor: 42_00 },
  })
})
