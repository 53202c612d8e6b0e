import { expect, it } from 'vitest'
import type { ListEntry } from '#shared/events/venue-lists'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { sellSeats, startPrintingTill } from '../../tools/testing/printing-till'
import { told } from '../../tools/testing/told'
import { smallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'

it('prints the location under the date and time, and the venue’s street only for on-site locations', async () => {
  await using till = await startPrintingTill()
  const { page, printer } = till
  const { venue: seen } = await page.settings.read()
  if (seen) await page.settings.setVenue({ seen, wanted: { ...seen, address: '1 Mill Quay' } })
  const printed = async (slot: number) => {
    await sellSeats(page, slot)
    await printer.printed(slot + 1)
    return printer.sheets[slot]?.lines.map(line => line.trim()).join('|')
  }
  expect(await printed(0)).toMatch(/\d\d:\d\d\|Hall\|.*1 Mill Quay/)

  const wanted: ListEntry = { name: 'Chapel', where: { street: 'Rua Nova 1', postalCode: '', city: 'Porto' } }
  await page.events.editList({ list: 'locations', change: { kind: 'edit', seen: { name: 'Hall' }, wanted } })
  const away = await printed(1)
  expect(away).toMatch(/\d\d:\d\d\|Chapel\|Rua Nova 1, Porto\|/)
  expect(away).not.toContain('Mill Quay')
})

it('heads a receipt with this venue, even for another venue’s event', async () => {
  await using till = await startPrintingTill({ printsTickets: false })
  const { page, printer } = till
  const { orderId } = (await sellSeats(page, 0)).order
  const keys = (await workerCluster()).connection(till.namespace)
  const eventKey = keyspace.event.key(smallVenue.eventId)
  const kv = await keys.get(eventKey)
  if (!kv) throw new Error('The small house has no event')
  const venue = {
    venueId: 'other',
    name: 'The Annex',
    city: 'Porto',
    capacity: 80,
    timeZone: 'Europe/Lisbon',
  }
  await keys.txn({
    compare: [],
    success: [
      put(keyspace.venue.key('other'), keyspace.venue.encode(venue)),
      put(eventKey, keyspace.event.encode({ ...keyspace.event.edit(kv), venueId: 'other', name: 'Away' })),
    ],
  })
  await told(page.events.inventory({ eventId: smallVenue.eventId }), item =>
    JSON.stringify(item).includes('Away'),
  )
  await page.paper.printReceipt({ orderId })
  await printer.printed(1)
  expect(printer.sheets[0]?.lines.join()).toContain('The House')
  expect(printer.sheets[0]?.lines.join()).not.toContain('The Annex')
})
