import { beforeEach } from 'vitest'
import { newId } from '#shared/base/ids'
import type { Input } from '#shared/contract/service'
import type { PlaceSelection } from '#shared/selling/contract'
import type { Connection, Txn } from '../../cluster/etcd/model'
import { systemClock } from '../../platform/clock'
import { keepOffering } from '../../services/waiting/offers'
import { readList } from '../../services/waiting/views'
import { newCustomerAt, sellSeats, sellStanding } from './buying'
import { codeOf } from './refused'
import { newSale, type TestTerminal } from './terminal'
import { smallVenue } from './venue'
import { venueForEachTest } from './venue-for-each-test'

const { eventId } = smallVenue
export const minuteMs = 60_000
export const patient = { timeout: 20_000 }
export const stepOn = (username: string) => ({ eventId, username, operationId: newId() })

interface SoldOutNight {
  /** The current time on the tills' clocks. Tests can change it. */
  nowMs: number
  startMs: number
  hallOrderId: string
  floorOrderId: string
  /** Runs once, before the first till's next transaction that writes a claim. */
  meanwhile?: (() => Promise<unknown>) | undefined
}

/** For each test in the calling file, sells out the small venue and passes the till to `take`. */
export function soldOutNight(take: (till: TestTerminal) => void) {
  const venue = venueForEachTest({ floor: 30 })
  const night: SoldOutNight = { nowMs: 0, startMs: 0, hallOrderId: '', floorOrderId: '' }
  let till: TestTerminal
  const clock = { ...systemClock, now: () => night.nowMs }
  const inMinutes = (minutes: number, from = night.nowMs) => new Date(from + minutes * minuteMs).toISOString()

  function interrupted(connection: Connection): Connection {
    const txn = async (sent: Txn) => {
      const work = JSON.stringify(sent.success).includes('"claim:') && night.meanwhile
      if (work) {
        night.meanwhile = undefined
        await work()
      }
      return connection.txn(sent)
    }
    return Object.create(connection, { txn: { value: txn } })
  }

  /** Starts a till that makes offers only when a test triggers them. */
  async function start(id: string, options?: Parameters<typeof venue.start>[1]) {
    const started = await venue.start(id, { clock, ...options })
    await started.offering.close()
    return started
  }

  beforeEach(async () => {
    // Start at the next noon, because offers last longer at night.
    night.nowMs = new Date(Date.now() + 12 * 60 * minuteMs).setUTCHours(12, 0, 0, 0)
    night.meanwhile = undefined
    till = await start('T01', { connection: (...given) => interrupted(venue.cluster.connection(...given)) })
    take(till)
    night.startMs = Date.parse(till.replica.state.inventories.get(eventId)?.event?.value.start ?? '')
    night.hallOrderId = (await sellSeats(till, ...Array(20).keys())).orderId
    night.floorOrderId = (await sellStanding(till, 30)).order.orderId
  })

  async function enter(name: string, entry: Partial<Input<'waiting', 'enter'>> = {}, at = till) {
    const username = entry.username ?? (await newCustomerAt(at, { name, phone: '020 912 0000' }))
    await at.waiting.enter(at.seller, { ...stepOn(username), count: 1, ...entry })
    return username
  }

  const refund = (areaId: 'hall' | 'floor', slots: number[], at = till) =>
    at.selling.refund(at.seller, {
      orderId: areaId === 'hall' ? night.hallOrderId : night.floorOrderId,
      operationId: newId(),
      places: slots.map(slot => ({ eventId, areaId, slot })),
      amountMinor: slots.length * smallVenue[areaId].adultMinor,
    })

  const walkIn = (wanted: PlaceSelection[], at = till) =>
    codeOf(at.selling.hold(at.seller, { ...newSale(), wanted }))

  async function rows() {
    await till.caughtUp()
    return (await readList(till, eventId)).wishes
  }

  /** Runs a till's release pass and then its offer pass. @returns each customer's waiting-list status */
  async function served(at = till) {
    const offering = keepOffering(at)
    for (let looks = 0; looks < 2; looks++) await at.caughtUp().then(offering.look)
    await offering.close()
    return (await rows()).map(({ name, standing: status }) => `${name} ${status}`)
  }

  return { venue, night, clock, inMinutes, start, enter, refund, walkIn, rows, served }
}
