import ICAL from 'ical.js'
import { beforeAll, expect, it } from 'vitest'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { apiVenue } from '../../../tools/testing/api-tills'
import { makeKey, newEvent, programAt } from '../../../tools/testing/api-venue'
import { changeTicketType } from '../../../tools/testing/venue'

const venue = apiVenue()
let shop: ReturnType<typeof programAt>
let maker: typeof shop
beforeAll(async () => {
  shop = programAt(venue.till.api, await makeKey(venue.till.admin, 'sell'))
  maker = programAt(venue.till.api, await makeKey(venue.till.admin, 'make-events'))
})

const year = new Date().getFullYear() + 2
const read = async (eventId: string) => (await shop(`GET /events/${eventId}`)).body
async function make(name: string, details: object) {
  const event = newEvent(name)
  return (await maker('POST /events', { ...event, details: { ...event.details, ...details } })).body
}

it('accepts dates with an offset, and explains the error when the offset is missing', async () => {
  const { eventId } = await make('Offset', {
    start: `${year}-01-21T19:00:00+01:00`,
    doors: `${year}-01-21T12:30:00-05:00`,
  })
  expect(await read(eventId)).toMatchObject({
    start: `${year}-01-21T18:00:00.000Z`,
    doors: `${year}-01-21T17:30:00.000Z`,
  })
  expect((await make('None', { start: `${year}-01-21T19:00:00` })).message).toContain(
    'details.start: needs a date',
  )
  const early = { start: `${year}-01-21T19:00:00Z`, end: `${year}-01-21T20:00:00+02:00` }
  expect((await make('Early', early)).message).toContain('ends before it starts')
})

it('lists events for a date range in the venue’s time zone, and a festival on each of its days', async () => {
  await make('Festival', { start: `${year}-07-01T10:00:00Z`, end: `${year}-07-03T20:00:00Z` })
  await make('After midnight', { start: `${year}-07-01T23:30:00Z` })
  const names = async (query: string) => {
    const { events, message } = (await shop(`GET /events?${query}`)).body
    return message ?? events.map(({ name }: never) => name)
  }
  expect(await names(`from=${year}-07-01&until=${year}-07-01`)).toEqual(['Festival'])
  expect(await names(`from=${year}-07-02&until=${year}-07-02`)).toEqual(['Festival', 'After midnight'])
  expect(await names(`from=${year}-07-02T01:31:00%2B02:00`)).toEqual(['Festival'])
  expect(await names(`from=${year}-07-04`)).toEqual([])
  expect(await names(`from=${year}-07-02T01:31:00+02:00`)).toContain('%2B')
  expect(await names(`from=${year}-07-02&until=${year}-07-01`)).toContain('until: is before')
})

it('gives a cursor for a truncated list, even between events with the same start time', async () => {
  const day = `${year}-03-05`
  for (const name of ['A', 'B', 'C']) await make(name, { start: `${day}T19:00:00Z` })
  const list = async (query: string) => (await shop(`GET /events?from=${day}&until=${day}&${query}`)).body
  const first = await list('limit=2')
  expect(first.next).toBeDefined()
  const rest = await list(`limit=1&after=${first.next}`)
  expect({ ...rest, events: [...first.events, ...rest.events] }).toEqual(await list('limit=9'))
  expect((await list('after=x')).code).toBe('BAD_REQUEST')
})

it('counts each ticket type’s places, flags prices that need proof of eligibility, and quotes a price that is still available', async () => {
  const eventId = 'recital'
  const hold = (ticketType: string, count: number) =>
    shop('POST /holds', { tickets: [{ eventId, ticketType, priceType: 'adult', count }] })
  const from = async () => (await shop('GET /events?text=recital')).body.events[0].fromMinor
  await hold('hall', 3)
  await hold('floor', 100)
  expect((await read(eventId)).ticketTypes).toMatchObject([
    { left: 17, prices: [{ needsProof: false }, { priceType: 'child', needsProof: true }] },
    { left: 100 },
  ])
  expect(await from()).toBe(15_00)
  await hold('floor', 100)
  expect(await from()).toBe(40_00)
  await changeTicketType(venue.keys, 'hall', { state: 'closed' })
  await expect.poll(from).toBeUndefined()
})

it('gives an off-site location its own address or none, and links to the event’s page', async () => {
  const name = 'St Anne’s'
  const { eventId } = await make('Vespers', { location: name })
  expect((await read('recital')).address).toBeDefined()
  expect((await read(eventId)).address).toBeUndefined()
  expect((await read(eventId)).url).toBeUndefined()

  const { publicAddress } = keyspace.config
  const named = put(publicAddress.key(), publicAddress.encode({ url: 'https://tickets.example' }))
  await venue.keys.txn({ compare: [], success: [named] })
  const where = { street: 'Rua Nova 1', postalCode: '4000', city: 'Porto' }
  await venue.till.admin.events.editList({
    list: 'locations',
    change: { kind: 'edit', seen: { name }, wanted: { name, where } },
  })
  const url = `https://tickets.example/?event=${eventId}`
  expect(await read(eventId)).toMatchObject({ address: where, url })
  expect((await shop('GET /feeds/events.jsonld')).body['@graph']).toContainEqual(
    expect.objectContaining({ url, location: { '@type': 'Place', name, address: 'Rua Nova 1, 4000 Porto' } }),
  )
  const entries = ICAL.Component.fromString((await shop('GET /feeds/events.ics')).text).getAllSubcomponents()
  expect(
    entries.map(entry => ['location', 'url'].map(key => entry.getFirstPropertyValue(key))),
  ).toContainEqual([`${name}, Rua Nova 1, 4000 Porto`, url])
})
