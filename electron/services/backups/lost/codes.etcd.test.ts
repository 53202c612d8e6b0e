import { expect, it } from 'vitest'
import type { Order } from '#shared/orders/order'
import { keyspace } from '../../../data/keyspace'
import { refusedWith } from '../../../tools/testing/refused'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'
import { codesAgain } from './codes'

const venue = venueForEachTest()

const before = {
  orderId: 'o',
  status: 'sold',
  currency: 'EUR',
  discounts: [],
  payments: [],
  refunds: [],
} as unknown as Order
const credit = { method: 'gift', reference: 'CARD', amountMinor: 40_00 }
const spent = [{ ...credit, status: 'captured' }]

it.each([
  ['unspent', [], 40_00],
  ['spent again', spent, 0],
])(
  'recreates the gift card that a lost step issued for a refund, with its credit %s',
  async (_, payments, balanceMinor) => {
    const after = { ...before, payments, refunds: [{ ...credit, newGiftMinor: 40_00 }] } as Order
    const [write] = (await codesAgain(venue.keys, { before, after })).success
    expect(write).toMatchObject({ op: 'put', key: keyspace.gift.key('CARD') })
    expect(write?.op === 'put' && JSON.parse(write.value)).toMatchObject({
      balanceMinor,
      issuedMinor: 0,
      orderId: 'o',
    })
  },
)

it('does not recover steps that used a missing gift card, even if they left its balance unchanged', async () => {
  const after = { ...before, payments: spent, refunds: [credit] } as Order
  await refusedWith('NOT_BROUGHT_BACK', codesAgain(venue.keys, { before, after }))
})
