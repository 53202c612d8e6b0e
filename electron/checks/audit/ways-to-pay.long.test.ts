import { beforeEach, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { put } from '../../cluster/etcd/txn'
import { claimKey, keyspace } from '../../data/keyspace'
import { holdSeats, sellSeats } from '../../tools/testing/buying'
import { codeOf } from '../../tools/testing/refused'
import { storedIn } from '../../tools/testing/stored-in'
import { cash, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'

const { eventId, hall } = smallVenue

const venue = venueForEachTest()
const { stateOf, openGift, giftBalance } = storedIn(venue)
let north: TestTerminal
let south: TestTerminal

beforeEach(async () => {
  north = await venue.start('T01')
  south = await venue.start('T02')
})

const place = (slot: number) => ({ eventId, areaId: hall.areaId, slot })
const toCash = { method: 'cash' as const }

describe('a gift card', () => {
  it('pays only once when two tills race for its remaining balance', async () => {
    await openGift('G1', hall.adultMinor)
    const pay = async (terminal: TestTerminal, slot: number) => {
      const { amountMinor, ...sale } = await holdSeats(terminal, slot)
      const payments = [{ method: 'gift' as const, code: 'G1', amountMinor }]
      return codeOf(terminal.selling.commit(terminal.seller, { ...sale, payments }))
    }
    const outcomes = await Promise.all([pay(north, 0), pay(south, 1)])
    expect(outcomes.sort()).toEqual(['GIFT_TOO_LOW', 'none'])
    expect(await giftBalance('G1')).toBe(0)
  })
})

describe('a voucher', () => {
  const open = async (code: string, maxUses: number) => {
    const half = { kind: 'percentage' as const, basisPoints: 5_000 }
    const text = keyspace.voucher.encode({ name: 'Half', discount: half, uses: 0, maxUses })
    await venue.keys.txn({ compare: [], success: [put(keyspace.voucher.key(code), text)] })
  }
  const usesOf = async (code: string) => {
    const kv = await venue.keys.get(keyspace.voucher.key(code))
    return kv && keyspace.voucher.read(kv).uses
  }
  const pay = async (terminal: TestTerminal, ...slots: number[]) => {
    const { amountMinor, ...sale } = await holdSeats(terminal, ...slots)
    const paid = { ...sale, payments: cash(amountMinor / 2), vouchers: ['HALF'] }
    const outcome = await codeOf(terminal.selling.commit(terminal.seller, paid))
    return { outcome, step: { orderId: sale.orderId, operationId: newId() } }
  }

  it('has one winner when two tills race for its last use', async () => {
    await open('HALF', 1)
    const paid = await Promise.all([pay(north, 0), pay(south, 1)])
    expect(paid.map(({ outcome }) => outcome).sort()).toEqual(['VOUCHER_UNUSABLE', 'none'])
    expect(await usesOf('HALF')).toBe(1)
  })

  it('gets its use back when its order is voided, or when its last ticket is refunded', async () => {
    await open('HALF', 1)
    const first = await pay(north, 0, 1)
    await north.selling.void(north.seller, first.step)
    expect(await usesOf('HALF')).toBe(0)

    const { outcome, step } = await pay(north, 2, 3)
    expect(outcome).toBe('none')
    const refund = (slot: number, amountMinor: number) =>
      north.selling.refund(north.seller, {
        orderId: step.orderId,
        operationId: newId(),
        places: [place(slot)],
        amountMinor,
        to: toCash,
      })
    expect(await codeOf(refund(2, hall.adultMinor))).toBe('REFUND_TOO_HIGH')
    await refund(2, hall.adultMinor / 2)
    expect(await usesOf('HALF')).toBe(1)
    await refund(3, hall.adultMinor / 2)
    expect(await usesOf('HALF')).toBe(0)
  })
})

describe('a reservation', () => {
  const until = () => new Date(Date.now() + 3_600_000).toISOString()

  it('persists without a lease, can be extended, and is collected at another terminal', async () => {
    const { amountMinor, ...sale } = await holdSeats(north, 0)
    const { order } = await north.selling.reserve(north.seller, { ...sale, until: until(), buyer: 'ana' })
    expect(order).toMatchObject({ status: 'reserved', payments: [] })
    expect(await stateOf(0)).toBe('reservation')
    const step = { orderId: sale.orderId, operationId: newId() }
    await south.selling.extendReservation(south.seller, { ...step, until: until() })
    const late = { ...step, operationId: newId() }
    const past = new Date(Date.now() - 1).toISOString()
    expect(await codeOf(south.selling.extendReservation(south.seller, { ...late, until: past }))).toBe(
      'IN_THE_PAST',
    )
    const collected = await south.selling.collect(south.seller, { ...late, payments: cash(amountMinor) })
    expect(collected).toMatchObject({
      status: 'sold',
      settledBy: 'T02',
      payments: [{ receipt: 'T02-R000001' }],
    })
    expect(collected.reservedUntil).toBeUndefined()
    expect(await stateOf(0)).toBe('sale')
  })

  it('is released only once, and can then be sold to anyone', async () => {
    const { amountMinor: _, ...sale } = await holdSeats(north, 0)
    await north.selling.reserve(north.seller, { ...sale, until: until() })
    const step = { orderId: sale.orderId, operationId: newId(), why: 'let-go' as const }
    expect((await north.selling.releaseReservation(north.seller, step)).status).toBe('released')
    const second = { ...step, operationId: newId() }
    expect(await codeOf(south.selling.releaseReservation(south.seller, second))).toBe('ORDER_IS')
    await sellSeats(south, 0)
  })

  it('is refused if its deadline is in the past', async () => {
    const { amountMinor: _, ...sale } = await holdSeats(north, 0)
    const past = new Date(Date.now() - 1).toISOString()
    expect(await codeOf(north.selling.reserve(north.seller, { ...sale, until: past }))).toBe('IN_THE_PAST')
    expect(await stateOf(0)).toBe('hold')
  })
})

describe('a payment outside the drawer', () => {
  const begun = async () => {
    const { amountMinor, ...sale } = await holdSeats(north, 0)
    const payments = [{ method: 'card' as const, amountMinor }]
    await north.selling.beginPayment(north.seller, { ...sale, payments })
    return { orderId: sale.orderId, operationId: newId(), paymentId: `${sale.orderId}.1` }
  }

  it('never releases its seat automatically, and completes the sale when the device confirms', async () => {
    const step = await begun()
    const kv = await venue.keys.get(claimKey(place(0)))
    expect(kv?.leaseId).toBeUndefined()
    const device = {
      by: 'device' as const,
      outcome: 'charged' as const,
      reference: 'A-77',
      cardLastFour: '4242',
    }
    const order = await south.selling.settlePayment(south.seller, { ...step, ...device })
    expect(order).toMatchObject({ status: 'sold', payments: [{ status: 'captured', cardLastFour: '4242' }] })
    expect(await stateOf(0)).toBe('sale')
  })

  it('can be settled by a supervisor, and the audit trail records who did so and on what evidence', async () => {
    const words = async (terminalId: string) => {
      const { kvs } = await venue.keys.range(keyspace.audit.prefix(terminalId), `audit:${terminalId};`)
      return kvs.flatMap(kv => keyspace.audit.read(kv).detail.lastWord ?? [])
    }
    const supervisor = { by: 'supervisor' as const, reason: 'The device says so itself' }
    await south.selling.settlePayment(south.seller, {
      ...(await begun()),
      ...supervisor,
      outcome: 'not-charged',
    })
    await south.selling.settlePayment(south.seller, {
      ...(await begun()),
      ...supervisor,
      outcome: 'charged',
    })
    expect(await words('T02')).toEqual([supervisor, supervisor])
  })

  it('is released if nothing was charged, and shows the refund due if something was', async () => {
    const declined = await begun()
    const released = await north.selling.settlePayment(north.seller, {
      ...declined,
      by: 'device',
      outcome: 'not-charged',
    })
    expect(released).toMatchObject({ status: 'released', payments: [{ status: 'declined' }] })

    const charged = await begun()
    const owing = await north.selling.settlePayment(north.seller, {
      ...charged,
      by: 'device',
      outcome: 'refund-due',
    })
    expect(owing).toMatchObject({ status: 'released', payments: [{ status: 'refund-due' }] })
    expect(await stateOf(0)).toBe('free')
    const back = await north.selling.paidBack(north.seller, { ...charged, operationId: newId() })
    expect(back.payments).toMatchObject([{ status: 'refunded' }])
  })
})
