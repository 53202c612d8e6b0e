import { beforeEach, onTestFinished } from 'vitest'
import { newId } from '#shared/base/ids'
import type { DoorChoice } from '#shared/door/contract'
import { keyspace } from '../../data/keyspace'
import { systemClock } from '../../platform/clock'
import type { Signer } from '../../services/codes'
import { entriesRoutes } from '../../services/door/entries'
import { exceptionsAt } from '../../services/door/views'
import { bringToTonight, enrolSigner, startDoor, type TestDoor } from './door'
import type { TestTerminal } from './terminal'
import { smallVenue } from './venue'
import { venueForEachTest } from './venue-for-each-test'

export type DoorTestSale = { orderId: string }

/** For each test in the calling file, sets up the small venue an hour before its performance, with a till that can open doors. */
export function doorVenueForEachTest(take: (till: TestTerminal, signer: Signer) => void) {
  const venue = venueForEachTest()
  const { eventId } = smallVenue
  let till: TestTerminal
  let signer: Signer

  beforeEach(async () => {
    await bringToTonight(venue.keys, eventId)
    signer = await enrolSigner(venue.keys, 'T09')
    till = await venue.start()
    take(till, signer)
  })

  const place = (slot: number) => ({ eventId, areaId: 'hall', slot })
  const codeOf = ({ orderId }: DoorTestSale, slot: number, issue = 1, by = signer) =>
    by.sign({ ...place(slot), orderId, issue })
  const step = ({ orderId }: DoorTestSale) => ({ orderId, operationId: newId() })
  const refund = (sold: DoorTestSale, slot: number) =>
    till.selling.refund(till.seller, {
      ...step(sold),
      places: [place(slot)],
      amountMinor: 40_00,
      to: { method: 'cash' },
    })
  const reprint = (sold: DoorTestSale, slot: number) =>
    till.selling.reissue(till.seller, { ...step(sold), places: [place(slot)] })
  const entries = async () => (await venue.all('entry:')).map(kv => keyspace.entry.read(kv).passages)
  const resultOf = async (door: TestDoor, ...scan: Parameters<TestDoor['scan']>) =>
    (await door.scan(...scan))?.result
  const rules = (door: TestDoor) => entriesRoutes({ ...till, door })
  const exceptions = (door: TestDoor) => () =>
    exceptionsAt(door.list, eventId)
      .map(({ why }) => why)
      .sort()

  /** These terminals have no heartbeat, and a slow computer must not cause a door to fall back to offline decisions. */
  async function doorAt(choice: Partial<DoorChoice> = {}, clock = systemClock) {
    await till.caughtUp()
    const door = await startDoor({ ...till, clock, waitMs: 60_000 }, { eventId, ...choice })
    onTestFinished(door.close)
    door.connect({ ...door.link, isLive: () => true })
    return door
  }

  return { venue, place, codeOf, step, refund, reprint, entries, resultOf, rules, exceptions, doorAt }
}
