import { describe, expect, it, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import { keptLines } from '#shared/orders/order-rules'
import { put } from '../../cluster/etcd/txn'
import { formatVersions, keyspace } from '../../data/keyspace'
import { readNow } from '../../data/warehouse/read-now'
import { sellSeats } from '../../tools/testing/buying'
import type { TestDoor } from '../../tools/testing/door'
import { type DoorTestSale, doorVenueForEachTest } from '../../tools/testing/door-venue'
import { newSale, seats, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import type { Signer } from '../codes'
import type { Approved } from '../selling/seller'
import { scanForProgram } from './entries'
import { exceptionsAt, tallyOf } from './views'

let till: TestTerminal
let signer: Signer
const { venue, place, codeOf, step, resultOf, doorAt } = doorVenueForEachTest((terminal, signing) => {
  till = terminal
  signer = signing
})
const { eventId } = smallVenue
const encore = 'encore'
const cashier: Approved = { username: 'ana', name: 'Ana', approvedBy: undefined }
const approved = { ...cashier, approvedBy: 'ines' }
const refused = { code: 'APPROVAL_NEEDED' }

/** Sets the format version, and adds a second performance like the first. */
async function prepare(level: number) {
  const kvs = await Promise.all(
    ['event:', keyspace.area.prefix(), keyspace.ticketType.prefix()].map(venue.all),
  )
  const copies = kvs
    .flat()
    .map(kv => put(kv.key.replace(eventId, encore), kv.value.replaceAll(eventId, encore)))
  const version = put(keyspace.config.level.key(), keyspace.config.level.encode({ level }))
  await venue.keys.txn({ compare: [], success: [...copies, version] })
  await till.caughtUp()
}

/** Exchanges one ticket. @returns the new ticket's code */
async function exchange(by: Approved, sold: DoorTestSale, from: [string, number], to: [string, number]) {
  const sale = newSale()
  await till.selling.hold(by, { ...sale, wanted: seats(to[1]).map(seat => ({ ...seat, eventId: to[0] })) })
  const given = [{ ...place(from[1]), eventId: from[0] }]
  const order = await till.selling.exchange(by, {
    ...step(sold),
    from: given,
    basketId: sale.basketId,
    payments: [],
  })
  const { issue = 1 } = keptLines(order).find(line => line.eventId === to[0] && line.slot === to[1]) ?? {}
  return signer.sign({ ...place(to[1]), eventId: to[0], orderId: sold.orderId, issue })
}

const listed = (door: TestDoor, at = eventId) =>
  expect.poll(async () => {
    await till.caughtUp()
    await door.following.look()
    return exceptionsAt(door.list, at)
      .map(({ why, approval }) => [why, approval?.approvedBy, approval?.isAlone && 'alone'].join(' ').trim())
      .sort()
  })

async function reported() {
  const filter = { from: '2000-01-01', until: '2100-01-01' }
  const { reports } = await readNow(
    venue.keys,
    { names: ['attendance', 'door-exceptions'], filter },
    till.log,
  )
  return {
    came: Object.fromEntries(reports[0]?.rows.map(row => [row[0], row[4]]) ?? []),
    exceptions: reports[1]?.rows.map(row => row[4]).sort(),
  }
}

/** Runs `meanwhile` after the next write to a key under `prefix` has been planned, and before it is sent. */
function beforeWriteTo(prefix: string, meanwhile: () => Promise<unknown>) {
  const send = till.connection.txn.bind(till.connection)
  const held = vi.spyOn(till.connection, 'txn').mockImplementation(async (txn, ...more) => {
    if (txn.success.some(op => op.op === 'put' && op.key.startsWith(prefix))) {
      held.mockRestore()
      await meanwhile()
    }
    return send(txn, ...more)
  })
}

describe.each([formatVersions.first, formatVersions.entries])('at format version %i', level => {
  it('takes back an admitted ticket only with approval, and lists it with its approver', async () => {
    await prepare(level)
    const [party, single] = [await sellSeats(till, 0, 1, 2, 3), await sellSeats(till, 4)]
    const door = await doorAt()
    for (const code of [codeOf(party, 0), codeOf(party, 1), codeOf(single, 4)]) await door.scan(code)

    await expect(exchange(cashier, party, [eventId, 0], [encore, 9])).rejects.toMatchObject(refused)
    await expect(exchange(cashier, party, [eventId, 1], [eventId, 9])).rejects.toMatchObject(refused)
    await expect(till.selling.void(cashier, step(single))).rejects.toMatchObject(refused)
    await door.scan(await exchange(cashier, party, [eventId, 2], [eventId, 12]))

    await exchange(approved, party, [eventId, 0], [encore, 0])
    expect(await resultOf(door, await exchange(approved, party, [eventId, 1], [eventId, 11]))).toBe(
      'already-in',
    )
    await till.selling.void({ ...cashier, approvedBy: 'ana', aloneBecause: 'Nobody in' }, step(single))

    await listed(door).toEqual(['exchanged-since ines', 'exchanged-since ines', 'refunded-since ana alone'])
    expect(tallyOf(door, door.list.admitting(eventId))).toEqual({ sold: 3, came: 2, inside: 2, returned: 2 })
    expect(await reported()).toEqual({
      came: { [eventId]: 2 },
      exceptions: ['exchanged-since', 'exchanged-since', 'refunded-since'],
    })
    expect(await venue.all(keyspace.alone.prefix())).toHaveLength(1)

    const views = till.orders.follow(party.orderId, undefined)[Symbol.asyncIterator]()
    const usedSeats = async () => {
      const { done, value } = await views.next()
      return (
        !done && value.kind === 'snapshot' && value.value.used?.map(({ placeLabel }) => placeLabel).sort()
      )
    }
    expect(await usedSeats()).toEqual(['Row A, seat 1', 'Row B, seat 2', 'Row B, seat 3'])
    await door.scan(codeOf(party, 3))
    expect(await usedSeats()).toContain('Row A, seat 4')
    await views.return?.()
  })

  it('admits a ticket that was exchanged away and back only once, and lists a late offline scan', async () => {
    await prepare(level)
    const sold = await sellSeats(till, 0, 1, 2)
    const [door, offline] = [await doorAt(), await doorAt()]
    offline.connect(undefined)
    await door.scan(codeOf(sold, 0))
    await offline.scan(codeOf(sold, 1))
    await exchange(cashier, sold, [eventId, 1], [encore, 1])
    await offline.link.handingIn.look()
    await listed(door).toEqual(['replaced'])

    await exchange(approved, sold, [eventId, 0], [encore, 0])
    expect(await resultOf(door, await exchange(cashier, sold, [encore, 0], [eventId, 0]))).toBe('already-in')
    expect(await resultOf(door, codeOf(sold, 0))).toBe('replaced')
    expect(await resultOf(door, codeOf(sold, 2))).toBe('admitted')
  })
})

it('knows a ticket from another performance by scan, by name, offline, at a turnstile and in the reports', async () => {
  await prepare(formatVersions.entries)
  const sold = await sellSeats(till, 0, 1, 2)
  const codes = []
  for (const slot of [0, 1, 2]) codes.push(await exchange(cashier, sold, [eventId, slot], [encore, slot + 5]))
  const [first = '', second = '', third = ''] = codes
  const [door, offline] = [await doorAt({ eventId: encore }), await doorAt({ eventId: encore })]
  offline.connect(undefined)

  const [party] = (await door.routes.find({ text: 'A 6' })).parties
  const ticketIds = party?.tickets.map(({ ticketId }) => ticketId) ?? []
  expect(ticketIds).toEqual([`${eventId}/hall.0`])
  await door.routes.admit({ scanId: newId(), way: 'in', orderId: sold.orderId, eventId: encore, ticketIds })
  expect(await resultOf(offline, second)).toBe('admitted')
  await offline.link.handingIn.look()
  const turnstile = { scanId: newId(), way: 'in', eventId: encore, by: undefined } as const
  expect(await scanForProgram(door, third, turnstile)).toMatchObject({ result: 'admitted' })
  for (const code of codes) expect(await resultOf(door, code)).toBe('already-in')

  await expect(exchange(cashier, sold, [encore, 5], [eventId, 9])).rejects.toMatchObject(refused)
  const places = [{ ...place(5), eventId: encore }]
  await till.selling.refund(approved, { ...step(sold), places, amountMinor: 40_00 })
  expect(await resultOf(door, first)).toBe('refunded')
  await listed(door, encore).toEqual(['refunded-since ines'])
  expect(await reported()).toEqual({ came: { [encore]: 2 }, exceptions: ['refunded-since'] })
})

it('lets either a scan or an unapproved void succeed when they coincide, but never both', async () => {
  const [scanned, voided] = [await sellSeats(till, 0), await sellSeats(till, 1)]
  const door = await doorAt()
  beforeWriteTo(keyspace.order.prefix(), () => door.scan(codeOf(scanned, 0)))
  await expect(till.selling.void(cashier, step(scanned))).rejects.toMatchObject(refused)
  beforeWriteTo(keyspace.entry.prefix(), () => till.selling.void(cashier, step(voided)))
  expect(await resultOf(door, codeOf(voided, 1))).toBe('refunded')
})

it('needs approval to return an admitted ticket after a postponement, but not after a cancellation', async () => {
  const sold = await sellSeats(till, 0, 1, 2)
  const door = await doorAt()
  for (const slot of [0, 1]) await door.scan(codeOf(sold, slot))
  const [kv] = await venue.all('event:')
  const stored = keyspace.event.read(kv ?? expect.unreachable())
  const to = new Date(Date.parse(stored.start) + 1).toISOString()
  const postponement = { operationId: newId(), from: stored.start, to, at: to, by: 'mara' }
  const event = { ...stored, start: to, postponement }
  const giveUp = (by: Approved, slot: number) =>
    till.selling.giveUp(by, { ...step(sold), event, places: [place(slot)] })
  await giveUp(cashier, 2)
  await expect(giveUp(cashier, 0)).rejects.toMatchObject(refused)
  await giveUp(approved, 0)
  const { steps = [] } = await till.selling.refundEvent(cashier, { ...step(sold), eventId })
  expect(steps.map(one => one.tookAdmitted?.approvedBy)).toEqual([undefined, 'ines', undefined])
})
