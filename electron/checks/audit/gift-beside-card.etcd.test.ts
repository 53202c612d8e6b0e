import { beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { ClusterFailure } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { systemClock } from '../../platform/clock'
import type { TestCluster } from '../../tools/testing/cluster'
import { newSale, seats, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { auditKeyspace } from './audit-keyspace'

/*
 * A gift card pays part of the total and a card terminal pays the rest. The gift card stays debited until the card
 * terminal's final response, and no sequence of messages debits or credits it twice.
 */

const { hall } = smallVenue
const giftMinor = 10_00

const venue = venueForEachTest()
let till: TestTerminal
/** How many upcoming transactions will be applied but get no response. `aheadMs` advances the clock to prevent retries. */
let unanswered: number
let patient: boolean
let aheadMs: number
/** Runs right before the next transaction. */
let beforeNext: (() => Promise<void>) | undefined

beforeEach(async () => {
  const text = keyspace.gift.encode({ balanceMinor: giftMinor, issuedMinor: giftMinor, currency: 'EUR' })
  await venue.keys.txn({ compare: [], success: [put(keyspace.gift.key('G1'), text)] })
  unanswered = 0
  patient = true
  aheadMs = 0
  beforeNext = undefined
  const clock = { ...systemClock, monotonic: () => systemClock.monotonic() + aheadMs }
  till = await venue.start('T01', { connection: behindTheLine, clock })
})

const behindTheLine: TestCluster['connection'] = (...wanted) => {
  const connection = venue.cluster.connection(...wanted)
  return {
    ...connection,
    async txn(...call) {
      const before = beforeNext
      beforeNext = undefined
      await before?.()
      const result = await connection.txn(...call)
      if (unanswered === 0) return result
      unanswered--
      if (!patient) aheadMs += 60_000
      throw new ClusterFailure('outcome-unknown', 'the answer is lost')
    },
  }
}

const balance = async () => {
  const kv = await venue.keys.get(keyspace.gift.key('G1'))
  return kv && keyspace.gift.read(kv).balanceMinor
}

async function held(slot: number) {
  const sale = newSale()
  await till.selling.hold(till.seller, { ...sale, wanted: seats(slot) })
  const payments = [
    { method: 'gift' as const, amountMinor: giftMinor, code: 'G1' },
    { method: 'card' as const, amountMinor: hall.adultMinor - giftMinor },
  ]
  return { ...sale, payments }
}

async function begun() {
  const sale = await held(0)
  await till.selling.beginPayment(till.seller, sale)
  return stepOn(sale)
}

/** The card is the second payment. */
const stepOn = ({ orderId }: { orderId: string }) => ({
  orderId,
  operationId: newId(),
  paymentId: `${orderId}.2`,
})

it('is debited when the payment begins, so that it cannot be spent while the card terminal is pending', async () => {
  await begun()
  expect(await balance()).toBe(0)
  expect((await auditKeyspace(venue.keys)).violations).toEqual([])
  const second = await held(1)
  await expect(till.selling.beginPayment(till.seller, second)).rejects.toMatchObject({
    code: 'GIFT_TOO_LOW',
  })
})

it('stays debited when the card is charged, and is credited by a void', async () => {
  const step = await begun()
  const sold = await till.selling.settlePayment(till.seller, { ...step, by: 'device', outcome: 'charged' })
  expect(sold).toMatchObject({ status: 'sold', payments: [{ status: 'captured' }, { status: 'captured' }] })
  expect(await balance()).toBe(0)
  await till.selling.void(till.seller, { ...step, operationId: newId() })
  expect(await balance()).toBe(giftMinor)
})

it.each([
  ['not-charged', 'declined'],
  ['refund-due', 'refund-due'],
] as const)('is credited when the outcome is %s', async (outcome, card) => {
  const step = await begun()
  const order = await till.selling.settlePayment(till.seller, { ...step, by: 'device', outcome })
  expect(order).toMatchObject({ status: 'released', payments: [{ status: 'declined' }, { status: card }] })
  expect(await balance()).toBe(giftMinor)
  // Reporting the same outcome again changes nothing.
  await till.selling.settlePayment(till.seller, { ...step, by: 'device', outcome })
  expect(await balance()).toBe(giftMinor)
})

it('is debited once and credited once when every response is lost and the request is retried', async () => {
  const sale = await held(0)
  unanswered = 1
  await till.selling.beginPayment(till.seller, sale)
  expect(await balance()).toBe(0)
  unanswered = 1
  const step = stepOn(sale)
  await till.selling.settlePayment(till.seller, { ...step, by: 'device', outcome: 'not-charged' })
  expect(await balance()).toBe(giftMinor)
})

it('matches the order once a step with an unknown outcome is settled', async () => {
  const sale = await held(0)
  patient = false
  unanswered = 1
  await expect(till.selling.beginPayment(till.seller, sale)).rejects.toMatchObject({
    kind: 'outcome-unknown',
  })
  expect((await till.selling.settle(sale.orderId))?.order.status).toBe('paying')
  expect(await balance()).toBe(0)
  const step = stepOn(sale)
  const word = { ...step, by: 'device' as const, outcome: 'refund-due' as const }
  unanswered = 1
  await expect(till.selling.settlePayment(till.seller, word)).rejects.toMatchObject({
    kind: 'outcome-unknown',
  })
  expect((await till.selling.settleStep(step))?.status).toBe('released')
  expect(await balance()).toBe(giftMinor)
})

it('rereads a gift card that changes between the read and the settlement', async () => {
  const step = await begun()
  // Simulate a concurrent top-up of the gift card.
  const text = keyspace.gift.encode({ balanceMinor: 5_00, issuedMinor: giftMinor + 5_00, currency: 'EUR' })
  beforeNext = async () => {
    await venue.keys.txn({ compare: [], success: [put(keyspace.gift.key('G1'), text)] })
  }
  await till.selling.settlePayment(till.seller, { ...step, by: 'device', outcome: 'not-charged' })
  expect(await balance()).toBe(giftMinor + 5_00)
})
