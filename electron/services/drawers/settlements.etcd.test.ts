import { expect, it } from 'vitest'
import type { TerminalClient } from '#shared/contract/index'
import { newId } from '#shared/domain/ids'
import { type Draft, draftOf, lineOf, type Terms } from '#shared/drawer/settlement'
import { usualRules } from '#shared/drawer/shift'
import { auditKeyspace } from '../../audit/audit-keyspace'
import { put, remove } from '../../cluster/txn'
import { settlementKey } from '../../keyspace'
import { drawersWhen, sellFor, startDrawerHouse } from '../../testing/drawer-house'

const noCosts = { shareBasisPoints: 33_33, costsMinor: 0, costsFor: '' }
const changed = { code: 'EDITED_MEANWHILE' }

/** The request of a manager who looks at the statement once it has so many tickets. */
async function wishAt({ reports }: TerminalClient, tickets: number, terms: Terms) {
  const filter = { from: '2026-01-01', until: '2026-01-01' }
  const read = async () => {
    const [page] = await reports.read([{ names: ['statement'], filter }])
    return page?.reports[0]?.rows.map(lineOf) ?? []
  }
  await expect.poll(read, { timeout: 20_000 }).toMatchObject([{ tickets }])
  const now = await read()
  const eventIds = now.map(({ eventId }) => eventId)
  const { settlements } = await reports.settlements({})
  const seen = draftOf(settlements, { eventIds, currency: 'EUR', now }, terms) as Draft
  return { operationId: newId(), eventIds, seen, paidBy: 'cash' as const }
}

it('settles an event once, pays out of the safe, and puts what comes later on supplements', async () => {
  await using house = await startDrawerHouse()
  const [{ manager: one }, { manager: other, cashier }] = [await house.start(), await house.start()]
  const closed = async () => (await one.reports.settlements({})).settlements
  const { orderId, lines } = await sellFor(one, 'card', 3)
  const terms = { ...noCosts, costsMinor: 5_00, costsFor: 'Piano' }
  const stale = await wishAt(one, 3, terms)
  await sellFor(one, 'card')

  const [wish, rival] = await Promise.all([wishAt(one, 4, terms), wishAt(other, 4, terms)])
  await expect(one.reports.settle(stale)).rejects.toMatchObject(changed)
  const miscounted = { ...wish, seen: { ...wish.seen, dueMinor: 99_00 } }
  await expect(one.reports.settle(miscounted)).rejects.toMatchObject(changed)
  await expect(cashier.reports.settle(wish)).rejects.toMatchObject({ code: 'FORBIDDEN' })
  const raced = await Promise.allSettled([one.reports.settle(wish), other.reports.settle(rival)])
  expect(raced.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected'])
  await one.reports.settle(raced[0].status === 'fulfilled' ? wish : rival)
  const [first] = await closed()
  expect(first).toMatchObject({ number: 1, netMinor: 60_00, shareMinor: 20_00, dueMinor: 15_00, movement: 1 })

  const places = lines.slice(0, 1).map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
  const refund = { orderId, places, amountMinor: 15_00, to: { method: 'card' as const } }
  await one.orders.refund({ operationId: newId(), ...refund })
  await one.reports.settle(await wishAt(one, 3, { ...noCosts, shareBasisPoints: 100_00 }))
  await sellFor(one, 'card', 2)
  const seen = { ...usualRules, isRequired: true }
  await one.drawers.setRules({ seen, wanted: { ...seen, witnessFromMinor: 10_00 } })
  await drawersWhen(one, ({ rules }) => rules.witnessFromMinor)
  const last = await wishAt(one, 5, noCosts)
  await expect(one.reports.settle(last)).rejects.toMatchObject({ code: 'WITNESS_NEEDED' })
  await one.reports.settle({ ...last, paidBy: 'transfer' })
  await expect(one.reports.settle(await wishAt(one, 5, noCosts))).rejects.toMatchObject(changed)

  expect((await closed())[0]).toEqual(first)
  expect((await closed()).slice(1)).toMatchObject([
    { number: 1, supplement: 1, lines: [{ tickets: -1, net: -15_00 }], dueMinor: -5_00, movement: 2 },
    { number: 1, supplement: 2, lines: [{ tickets: 2, net: 30_00 }], dueMinor: 10_00, paidBy: 'transfer' },
  ])
  expect((await one.drawers.days({ from: house.day(), until: house.day() })).movements).toMatchObject([
    { kind: 'promoter', amountMinor: 15_00, from: { drawer: 0 }, reason: '#1' },
    { kind: 'promoter', amountMinor: 5_00, to: { drawer: 0 }, reason: '#1.1' },
  ])

  const key = settlementKey({ number: 1, supplement: 1 })
  const stored = (await house.keys.get(key))?.value ?? ''
  const brokenBy = async (op: ReturnType<typeof put | typeof remove>) => {
    await house.keys.txn({ compare: [], success: [op] })
    return (await auditKeyspace(house.keys)).violations.map(({ rule }) => rule).sort()
  }
  expect(await brokenBy(put(key, stored.replace('"dueMinor":-', '"dueMinor":')))).toEqual(['settlement-seal'])
  expect(await brokenBy(remove(key))).toEqual(['settlement-order', 'settlement-seal'])
  expect(await brokenBy(put(key, stored))).toEqual([])
})
