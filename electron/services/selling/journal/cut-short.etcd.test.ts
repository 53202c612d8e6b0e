import { appendFile, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { assert, beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { detailsOf } from '#shared/events/event-details'
import type { Till } from '#shared/selling/contract'
import type { Txn } from '../../../cluster/etcd/model'
import { writesIn } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import type { TestCluster } from '../../../tools/testing/cluster'
import { cash, newSale, seats, type TestTerminal } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'

/*
 * A terminal dies while a sale, or a step on an order, is on its way to the cluster. The cashier learns the outcome
 * only from the terminal's report after the restart.
 */

const venue = venueForEachTest()
let till: TestTerminal
/** What happens to the next write. It is either lost or applied, and no response arrives in either case. */
let nextIs: 'lost' | 'unanswered' | undefined
let lastSent: Txn
let hasHappened: () => void

beforeEach(async () => {
  nextIs = undefined
  till = await venue.start('T01', { connection: dyingInTheMiddle })
})

const dyingInTheMiddle: TestCluster['connection'] = (...wanted) => {
  const connection = venue.cluster.connection(...wanted)
  return {
    ...connection,
    async txn(...sent) {
      const is = writesIn(sent[0].success).length > 0 ? nextIs : undefined
      lastSent = sent[0]
      if (is !== 'lost') {
        const result = await connection.txn(...sent)
        if (is === undefined) return result
      }
      hasHappened()
      return new Promise(() => {})
    },
  }
}

/** Crashes the terminal during `work`, before or after the cluster has applied it. */
async function dieIn(work: () => Promise<unknown>, is: 'lost' | 'unanswered'): Promise<void> {
  const happened = new Promise<void>(resolve => {
    hasHappened = resolve
  })
  nextIs = is
  work().catch(() => {})
  await happened
  till.crash()
}

const startAgain = () => venue.start('T01', { dataDir: till.dataDir })

/** The state that the terminal sends to its windows. */
async function told({ selling }: TestTerminal): Promise<Till> {
  for await (const { value } of selling.till.follow(undefined, undefined)) return value
  throw new Error('the feed ended')
}

async function sell({ selling, seller }: TestTerminal, tenderedMinor = 40_00) {
  const sale = newSale()
  await selling.hold(seller, { ...sale, wanted: seats(0) })
  return {
    ...sale,
    commit: () => selling.commit(seller, { ...sale, payments: cash(40_00, tenderedMinor) }),
  }
}

it('reports the amount paid for a failed sale at every start, until the next customer is served', async () => {
  const { orderId, commit } = await sell(till, 50_00)
  await dieIn(commit, 'lost')

  const paid = [{ method: 'cash', amountMinor: 40_00, tenderedMinor: 50_00 }]
  const saleSummary = {
    action: 'sale',
    eventNames: ['A Recital'],
    eventStarts: [expect.any(String)],
    tickets: 1,
    currency: 'EUR',
    paid,
    back: [],
  }
  const cutShort = [{ id: orderId, orderId, isDone: false, deal: saleSummary }]
  const second = await startAgain()
  expect(await told(second)).toMatchObject({ recovered: [], cutShort })
  second.crash()
  const third = await startAgain()
  expect(await told(third)).toMatchObject({ recovered: [], cutShort })
  expect(third.selling.wasCutShort(orderId)).toBe(true)
  const next = await sell(third)
  await next.commit()
  expect(await told(third)).toMatchObject({ recovered: [], cutShort: [] })
})

it('reports the number of a completed sale, even after another crash before the notice is read', async () => {
  const { orderId, commit } = await sell(till)
  await dieIn(commit, 'unanswered')

  const recovered = [{ order: { orderId, number: 'T01-000001' } }]
  const second = await startAgain()
  expect(await told(second)).toMatchObject({ recovered, cutShort: [] })
  second.crash()
  const third = await startAgain()
  expect(await told(third)).toMatchObject({ recovered, cutShort: [] })
  third.selling.told([orderId])
  expect(await told(third)).toMatchObject({ recovered: [] })
})

it('reports its last sale if it may have crashed before showing it', async () => {
  const { orderId, commit } = await sell(till)
  await commit()
  till.crash()
  const recovered = [{ order: { orderId } }]
  expect(await told(await startAgain())).toMatchObject({ recovered, cutShort: [] })
})

it.each([
  ['was not carried out', 'lost'],
  ['was carried out', 'unanswered'],
] as const)('reports a refund that %s, with its amount', async (_, is) => {
  const { order } = await (await sell(till)).commit()
  const { orderId, number, lines: places } = order
  const id = newId()
  const refund = { orderId, operationId: id, places, amountMinor: 40_00, to: { method: 'cash' as const } }
  await dieIn(() => till.selling.refund(till.seller, refund), is)

  const saleSummary = { action: 'refund', number, paid: [], back: [{ method: 'cash', amountMinor: 40_00 }] }
  expect(await told(await startAgain())).toMatchObject({
    cutShort: [{ id, orderId, isDone: is === 'unanswered', deal: saleSummary }],
  })
})

it.each([
  ['dies before a window has the answer', 1, () => till.crash()],
  ['dies after that', 0, (id: string) => [till.selling.told([id]), till.crash()]],
  ['is closed', 0, () => till[Symbol.asyncDispose]()],
])('if it %s, reports a completed cash refund %i times', async (_, times, end) => {
  // A terminal only removes a folder that it created itself.
  till.crash()
  till = await startAgain()
  const { orderId, lines: places } = (await (await sell(till)).commit()).order
  const id = newId()
  await till.selling.refund(till.seller, {
    orderId,
    operationId: id,
    places,
    amountMinor: 40_00,
    to: { method: 'cash' },
  })
  await end(id)

  const notice = { id, isDone: true, deal: { back: [{ method: 'cash', amountMinor: 40_00 }] } }
  expect((await told(await startAgain())).cutShort).toMatchObject(Array(times).fill(notice))
})

it('uses the event’s current name for an interrupted refund', async () => {
  const { orderId, lines: places } = (await (await sell(till)).commit()).order
  const { eventId } = smallVenue
  const stored = await venue.keys.get(keyspace.event.key(eventId))
  assert(stored)
  const seen = detailsOf(keyspace.event.read(stored))
  await till.events.edit(till.seller, { eventId, seen, wanted: { ...seen, name: 'An Encore' } })
  await till.caughtUp()
  const refund = {
    orderId,
    operationId: newId(),
    places,
    amountMinor: 40_00,
    to: { method: 'cash' as const },
  }
  await dieIn(() => till.selling.refund(till.seller, refund), 'unanswered')
  expect((await told(await startAgain())).cutShort).toMatchObject([{ deal: { eventNames: ['An Encore'] } }])
})

it('stops prompting about a failed refund once it has been redone', async () => {
  const { orderId, lines: places } = (await (await sell(till)).commit()).order
  const refund = ({ selling, seller }: TestTerminal) =>
    selling.refund(seller, {
      orderId,
      operationId: newId(),
      places,
      amountMinor: 40_00,
      to: { method: 'cash' },
    })
  await dieIn(() => refund(till), 'lost')
  const again = await startAgain()
  await refund(again)
  expect((await told(again)).cutShort).toEqual([])
})

it('reports the time of a sale begun by release 0.1.0', async () => {
  const begun = { orderId: newId(), at: '2026-12-01T19:30:00.000Z' }
  till.crash()
  await appendFile(join(till.dataDir, 'journal.ndjson'), `${JSON.stringify({ t: 'begin', ...begun })}\n`)
  const { cutShort } = await told(await startAgain())
  expect(cutShort).toEqual([{ ...begun, id: begun.orderId, isDone: false, deal: undefined }])
})

it('does not report a step that moves no money', async () => {
  const { order } = await (await sell(till)).commit()
  const { orderId, lines: places } = order
  await dieIn(() => till.selling.reissue(till.seller, { orderId, operationId: newId(), places }), 'lost')
  expect(await told(await startAgain())).toMatchObject({ recovered: [], cutShort: [] })
})

/**
 * Simulates a power cut during a sale whose id was written ahead. The journal line with the id is on disk, but no later
 * lines are.
 */
async function losePower(is: 'lost' | 'unanswered') {
  const sale = { orderId: newId(), wanted: seats(0), expectedMinor: 40_00, payments: cash(40_00) }
  till.selling.prepare(sale)
  const path = join(till.dataDir, 'journal.ndjson')
  const flushed = await readFile(path)
  await dieIn(() => till.selling.sellAtOnce(till.seller, sale), is)
  await writeFile(path, flushed)
  return sale
}

it('finds a sale after a power cut by the id that was written ahead', async () => {
  const { orderId } = await losePower('unanswered')
  expect(await told(await startAgain())).toMatchObject({ recovered: [{ order: { orderId } }] })
})

it('fences late copies of a written-ahead id without a tombstone, and can still sell under that id', async () => {
  const sale = await losePower('lost')
  const second = await startAgain()
  expect(await venue.keys.txn(lastSent)).toMatchObject({ succeeded: false })
  expect(await told(second)).toMatchObject({ recovered: [], cutShort: [] })
  expect((await second.selling.sellAtOnce(second.seller, sale)).order.number).toBe('T01-000001')
})

it('skips an unknown line from a later release if it is safe to ignore', async () => {
  till.crash()
  await appendFile(join(till.dataDir, 'journal.ndjson'), '{"t":"shift-opened","order":7}\n')
  expect((await (await sell(await startAgain())).commit()).order.status).toBe('sold')
})
