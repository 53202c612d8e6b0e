import { createHash } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import type { Closing } from '#shared/drawers/report'
import { type Drawer, safe } from '#shared/drawers/shift'
import type { Area, Event, TicketType } from '#shared/events/event'
import type { Section } from '#shared/halls/venue'
import type { Order } from '#shared/orders/order'
import type { BulkEntry } from '../../../cluster/etcd/bulk'
import { type AuditRecord, formatVersions, problemWith, type User, versionOf } from '../../../data/keyspace'
import { buildDemo } from './build'

const friday = '2026-11-20T16:45:00.000Z'

const digestOf = (entries: readonly BulkEntry[]) =>
  createHash('sha256').update(JSON.stringify(entries)).digest('hex')

/** A demo's contents, by kind. */
function opened(entries: readonly BulkEntry[]) {
  const values = <T>(prefix: string) =>
    entries.filter(({ key }) => key.startsWith(prefix)).map(({ value }) => JSON.parse(value) as T)
  const claimsOf = (eventId: string) =>
    entries.filter(({ key }) => key.startsWith(`claim:${eventId}:`)).length
  return {
    events: values<Event>('event:'),
    areas: values<Area>('area:'),
    ticketTypes: values<TicketType>('ticket:'),
    sections: values<Section>('section:'),
    orders: values<Order>('order:'),
    customers: values<User>('user:'),
    closings: values<Closing>('closing:'),
    drawers: values<Drawer>('drawer:'),
    records: values<AuditRecord>('audit:'),
    claimsOf,
    capacityOf: (eventId: string) =>
      values<Area>(`area:${eventId}:`).reduce((sum, area) => sum + area.capacity, 0),
  }
}

const demo = await buildDemo({ seed: 7, now: friday })
const inventory = opened(demo)

describe('the demo', () => {
  it('is identical for the same seed and time, and differs for another seed', async () => {
    expect(digestOf(await buildDemo({ seed: 7, now: friday }))).toBe(digestOf(demo))
    const other = opened(await buildDemo({ seed: 8, now: friday }))
    expect(other.events).toEqual(inventory.events)
    expect(other.orders[0]).not.toEqual(inventory.orders[0])
  }, 120_000)

  it('writes each key once, and only values that the tills of every release can read', () => {
    expect(demo.filter(({ value }) => versionOf(value) > formatVersions.first).map(({ key }) => key)).toEqual(
      [],
    )
    expect(new Set(demo.map(({ key }) => key)).size).toBe(demo.length)
    expect(demo.filter(({ key, value }) => problemWith(key, value))).toEqual([])
  })

  it('has a hall of exactly 600 seats in four sections, with no rows I or O', () => {
    expect(inventory.sections.map(({ name }) => name)).toEqual([
      'Stalls left',
      'Stalls centre',
      'Stalls right',
      'Balcony',
    ])
    const rows = inventory.sections.flatMap(section => section.rows)
    expect(rows.reduce((sum, row) => sum + row.seats.length, 0)).toBe(600)
    expect(rows.map(({ label }) => label).filter(label => 'IO'.includes(label))).toEqual([])
  })

  it('numbers seats from the left of the plan, with no overlaps', () => {
    const seats = inventory.sections.flatMap(section => section.rows.flatMap(row => row.seats))
    for (const { rows } of inventory.sections)
      for (const { seats: inRow } of rows)
        expect(inRow.map(({ x }) => x)).toEqual(inRow.map(({ x }) => x).sort((a, b) => a - b))
    const nearest = seats.map((seat, index) =>
      Math.min(...seats.slice(index + 1).map(other => Math.hypot(other.x - seat.x, other.y - seat.y))),
    )
    expect(Math.min(...nearest)).toBeGreaterThan(1)
  })

  it('puts a companion seat right beside each wheelchair place', () => {
    for (const { rows } of inventory.sections) {
      const seats = rows.flatMap(row => row.seats)
      const wheelchairs = seats.filter(({ kind }) => kind === 'wheelchair').map(({ slot }) => slot)
      const companions = seats.filter(({ kind }) => kind === 'companion')
      expect(companions.map(({ companionOf }) => companionOf).sort()).toEqual(wheelchairs.sort())
      for (const { slot, companionOf } of companions) expect(Math.abs(slot - (companionOf ?? -9))).toBe(1)
    }
    const wheelchairs = inventory.sections.flatMap(({ rows }) => rows.flatMap(row => row.seats))
    expect(wheelchairs.filter(({ kind }) => kind === 'wheelchair').length).toBe(6)
  })

  it('covers every seat of every event with exactly one ticket type, priced for every price type', () => {
    for (const type of inventory.ticketTypes) expect(type.prices.length).toBe(8)
    const zones = inventory.sections.flatMap(({ rows }) =>
      rows.flatMap(row => row.seats.map(({ zone }) => zone)),
    )
    for (const { eventId } of inventory.events) {
      const types = inventory.ticketTypes.filter(type => type.eventId === eventId)
      const areas = inventory.areas.filter(area => area.eventId === eventId)
      const priced = types.flatMap(({ sells }) => (sells.by === 'zones' ? sells.zones : []))
      expect(new Set(priced).size).toBe(priced.length)
      if (areas.some(({ kind }) => kind === 'seated')) expect(new Set(priced)).toEqual(new Set(zones))
      for (const { kind, areaId } of areas)
        if (kind === 'general-admission')
          expect(types.some(({ sells }) => sells.by === 'area' && sells.areaId === areaId)).toBe(true)
    }
  })

  it('has one sold-out performance, one nearly sold out, and a standing area for 1,500', () => {
    const left = (eventId: string) => inventory.capacityOf(eventId) - inventory.claimsOf(eventId)
    expect(left('declan-roche')).toBe(0)
    expect(left('saoirse-vale')).toBe(9)
    expect(left('butter-road')).toBe(7)
    expect(inventory.capacityOf('saoirse-vale')).toBe(1_500)
  })
})

describe('its history', () => {
  it('has customers with purchase histories and undeliverable email addresses', () => {
    const { customers, orders } = inventory
    const buyers = new Set(orders.map(({ buyer }) => buyer))
    expect(customers.filter(({ username }) => buyers.has(username)).length).toBeGreaterThan(250)
    expect(customers.filter(({ address, consents }) => address && consents).length).toBeGreaterThan(150)
    const addresses = customers.flatMap(({ email }) => email ?? [])
    expect(new Set(addresses).size).toBe(addresses.length)
    expect(addresses.filter(address => !/^[a-z.\d]+@example\.(org|com|net)$/.test(address))).toEqual([])
  })

  it('has no customer with an implausible number of tickets', () => {
    const tickets = new Map<string, number>()
    for (const { buyer, lines } of inventory.orders)
      if (buyer) tickets.set(buyer, (tickets.get(buyer) ?? 0) + lines.length)
    expect(Math.max(...tickets.values())).toBeLessThan(40)
  })

  it('has sales on each day of the same four weeks last year', () => {
    const daysAgo = inventory.orders.map(({ startedAt }) =>
      Math.floor((Date.parse(friday) - Date.parse(startedAt)) / 86_400_000),
    )
    expect(new Set(daysAgo.filter(days => days >= 364 && days < 392)).size).toBe(28)
  })

  it('has an overdue invoice and one that is not yet due, neither of which can expire', () => {
    const invoiced = inventory.orders.filter(({ invoice }) => invoice)
    expect(invoiced.map(({ invoice }) => invoice?.dueAt.slice(0, 10))).toEqual(['2026-11-08', '2026-11-25'])
    for (const { status, reservedUntil } of invoiced)
      expect([status, reservedUntil]).toEqual(['reserved', undefined])
  })

  it('has guest lists with free tickets', () => {
    const guests = inventory.orders.filter(({ guestOf }) => guestOf)
    expect(guests.map(({ totalMinor }) => totalMinor)).toEqual(Array(7).fill(0))
  })

  it.each([
    ['2027-01-01T00:05:00.000Z', 7],
    ['2026-11-23T04:00:00.000Z', 7],
    ['2027-03-29T09:00:01.000Z', 8],
    ['2026-10-25T23:55:00.000Z', 8],
  ])(
    'as of %s is complete, with %i days of approved shifts that account for all the takings',
    async (now, days) => {
      const { orders, closings, drawers, records } = opened(await buildDemo({ seed: 1, now }))
      expect(records.filter(({ at }) => at > now)).toEqual([])
      expect(closings.filter(({ approved }) => approved).length).toBe(3 * days)
      expect(drawers.filter(({ shift }) => shift).map(({ number }) => number)).toEqual([safe])
      const since = closings[0]?.shift.openedAt ?? ''
      const money = orders.flatMap(({ payments, refunds }) => [...payments, ...refunds])
      expect(money.filter(({ at, shift }) => at >= since && !shift)).toEqual([])
      const waiting = orders.filter(({ reservedUntil = '' }) => reservedUntil > now)
      expect(waiting.length).toBeGreaterThanOrEqual(4)
      expect(orders.flatMap(({ steps = [] }) => steps.map(({ action }) => action)).sort()).toEqual([
        'exchange',
        'refund',
      ])
    },
  )
})
