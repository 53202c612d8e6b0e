import { v5 } from 'uuid'
import { newId } from '#shared/base/ids'
import { knownLanguage } from '#shared/base/language'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import type { Order, TicketLine } from '#shared/orders/order'
import { seatName } from '#shared/seasons/card'
import type { NotRenewed, Renewed } from '#shared/seasons/contract'
import { type Package, packageLimits } from '#shared/seasons/package'
import { keyspace } from '../../keyspace'
import { settingOf } from '../../replica'
import { type Duty, duty } from '../../terminal/duty'
import { editRecord, found } from '../../terminal/edit-record'
import { houseClockMs } from '../../terminal/house-clock'
import { sendOrder } from '../mail'
import type { Approved } from '../selling'
import type { Night } from './nights'
import { nightsOf, typeNamed } from './nights'
import { type Parts, packageOf, packagesIn } from './parts'
import { freeOrderId } from './renewal-id'
import { fewestNights, freeNights } from './seating'
import { asRenewed, type Owner, ownersOf, paidOf, seatsOf } from './subscribers'
import { asHold, oddNightsOf, type Person, type SeasonTicket, ticketsFor } from './tickets'

/* A renewal is a reservation in its owner's name. So it is found, paid, reminded of and released like any other. */

/** So many owners are served side by side, so that one's hold is on its way while another's order is written. */
const atOnce = 8
/** Two owners may want the same seat for an odd night. */
const tries = 4

interface Renewal {
  by: Approved
  pack: Package
  until: string
  /** The names of last season's seats. Nobody gets one of them for an odd night. */
  spared: ReadonlySet<string>
}

export function createRenewal(parts: Parts): Service<'seasons', 'renew', Approved> {
  const { replica } = parts
  return {
    async renew(by, { packageId, until }) {
      const pack = packageOf(replica.state, packageId)
      if (!pack.follows || pack.choose) throw new Refusal('SEASON_REFUSED', { reason: 'no-renewal' })
      if (Date.parse(until) <= nowMs(parts)) throw new Refusal('IN_THE_PAST', {})
      const [first] = nightsOf(replica.state, pack, pack.eventIds, nowMs(parts))
      const { start } = first.event
      if (Date.parse(until) > Date.parse(start))
        throw new Refusal('SEASON_REFUSED', { reason: 'late-deadline' })
      const [last, now] = await Promise.all([
        ownersOf(parts, packageOf(replica.state, pack.follows)),
        ownersOf(parts, pack),
      ])
      await noteDeadline(parts, by, pack, { until, start })
      const before = asRenewed(last, now)
      const served = new Set(now.map(({ key }) => key))
      const waiting = before.filter(owner => paidOf(owner).length > 0 && !served.has(owner.key))
      const renewal = {
        by,
        pack,
        until,
        spared: new Set(waiting.flatMap(paidOf).map(({ usual }) => seatName(usual))),
      }
      const done: Renewed = {
        held: 0,
        owners: 0,
        extended: await extendOpen(parts, renewal, now, start),
        moved: [],
        unwritten: [],
        notRenewed: before.flatMap(owner => boughtFewer(owner, now)),
      }
      async function serve() {
        for (let owner = waiting.shift(); owner; owner = waiting.shift()) {
          const {
            name,
            held: [{ order: last }],
          } = owner
          const made = name ? await renewFor(parts, renewal, owner) : 'no-name'
          if (typeof made === 'string') {
            const all = paidOf(owner)
            const faulty = all.filter(held => whyNotAlone(parts, renewal, held) === made)
            const seats = seatsOf(faulty.length > 0 ? faulty : all)
            done.notRenewed.push({
              name,
              orderId: last.orderId,
              seats,
              others: all.length - seats.length,
              why: made,
            })
            continue
          }
          const {
            order: { orderId },
            tickets,
          } = made
          done.owners++
          done.held += tickets.length
          if (tickets.some(ticket => oddNightsOf(ticket).length > 0))
            done.moved.push({ name: name ?? '', orderId })
          if (!(await writeTo(parts, by, orderId))) done.unwritten.push({ name: name ?? '', orderId })
        }
      }
      await Promise.all(Array.from({ length: atOnce }, serve))
      return done
    },
  }
}

/** Whoever has bought by herself gets no reservation. If that was fewer than she had, somebody should ask her. */
function boughtFewer(owner: Owner, now: readonly Owner[]): NotRenewed | [] {
  const [had, has] = [paidOf(owner), now.find(({ key }) => key === owner.key)?.held]
  if (!has || has.length >= had.length || has.some(({ usual }) => usual.season?.isRenewal)) return []
  return { name: owner.name, orderId: has[0].order.orderId, seats: seatsOf(had), others: 0, why: 'bought' }
}

const nowMs = ({ replica, clock }: Parts) => houseClockMs(replica.state.presences, clock.now())

/** Gives the deadline to the open renewals that end before it, or after the first date's `start`. @returns how many those are */
async function extendOpen(
  { selling }: Parts,
  { by, until }: Renewal,
  owners: readonly Owner[],
  start: string,
): Promise<number> {
  const orders = new Set(
    owners.flatMap(({ held }) => held.flatMap(({ order, usual }) => (usual.season?.isRenewal ? order : []))),
  )
  let extended = 0
  for (const { orderId, status, invoice, reservedUntil = until } of orders) {
    const fits =
      Date.parse(until) <= Date.parse(reservedUntil) && Date.parse(reservedUntil) <= Date.parse(start)
    if (status !== 'reserved' || invoice || fits) continue
    extended += await selling.extendReservation(by, { orderId, operationId: newId(), until }).then(
      () => 1,
      // It was paid or released just now.
      (error: unknown) => (isRefusal(error, 'ORDER_IS') ? 0 : Promise.reject(error)),
    )
  }
  return extended
}

const noteDeadline = (
  parts: Parts,
  by: Approved,
  { packageId, name }: Package,
  { until, start }: { until: string; start: string },
) =>
  editRecord(
    parts,
    { kind: keyspace.package, key: keyspace.package.key(packageId), by, what: name },
    stored => {
      // All subscribers have one deadline, and some have been told of it. It must give way if the first date was brought forward.
      const toldMs = Date.parse(stored?.renewsUntil ?? until)
      if (Date.parse(until) < toldMs && toldMs <= Date.parse(start))
        throw new Refusal('SEASON_REFUSED', { reason: 'earlier-deadline' })
      return {
        value: { ...found(stored, 'package', packageId), renewsUntil: until },
        action: 'renewal-begun',
        detail: { name, until },
      }
    },
  )

async function renewFor(
  parts: Parts,
  renewal: Renewal,
  owner: Owner,
): Promise<{ order: Order; tickets: SeasonTicket[] } | NotRenewed['why']> {
  const { selling, replica } = parts
  const { by, pack, until } = renewal
  const { order: last } = owner.held[0]
  const orderId = await freeOrderId(parts, pack, owner.key)
  if (!orderId) return 'declined'
  for (let attempt = 1; ; attempt++) {
    const basketId = newId()
    try {
      const tickets = await holdFor(parts, renewal, owner, { basketId, orderId })
      const who = owner.username
        ? { buyer: owner.username }
        : { customerName: owner.name, customerPhone: last.customerPhone }
      const { order } = await selling.reserve(by, {
        basketId,
        orderId,
        until,
        language: knownLanguage(last.language),
        ...who,
      })
      return { order, tickets }
    } catch (error) {
      await selling.release(basketId)
      if (isRefusal(error, 'SEASON_REFUSED')) return reasonOf(error)
      if (isRefusal(error, 'ORDER_EXISTS')) return 'declined'
      if (!isRefusal(error, 'SEAT_TAKEN') && !isRefusal(error, 'SOLD_OUT')) throw error
      if (attempt === tries) return 'no-seats'
      await replica.reached((await parts.connection.txn({ compare: [], success: [] })).revision)
    }
  }
}

/** @throws Refusal `SEASON_REFUSED` if the seat is missing, or taken on most dates */
function personOf(nights: [Night, ...Night[]], usual: TicketLine): Person {
  const [first] = nights
  const priceType = usual.season?.priceType ?? usual.priceType
  const renews = usual.season?.holderId
  const own = first.seat(seatName(usual))
  if (own && freeNights(nights, own) >= fewestNights(nights)) return { priceType, renews, own }
  if (!own && typeNamed(first, usual.ticketName)?.sells.by === 'area')
    return { priceType, renews, zone: usual.ticketName }
  throw new Refusal('SEASON_REFUSED', { reason: 'no-seats' })
}

const reasonOf = ({ data }: Refusal<'SEASON_REFUSED'>) =>
  data.reason === 'no-price' ? 'no-price' : 'no-seats'

/** Why one season ticket could not be renewed even by itself. */
function whyNotAlone(parts: Parts, { pack, spared }: Renewal, { usual }: Owner['held'][number]) {
  try {
    const nights = nightsOf(parts.replica.state, pack, pack.eventIds, nowMs(parts))
    ticketsFor(pack, nights, [personOf(nights, usual)], spared)
    return undefined
  } catch (error) {
    if (isRefusal(error, 'SEASON_REFUSED')) return reasonOf(error)
    throw error
  }
}

/** Holds an owner's seats, in as many steps as they need. @throws Refusal `SEASON_REFUSED` if one is not hers to have */
async function holdFor(
  parts: Parts,
  { by, pack, spared }: Renewal,
  owner: Owner,
  ids: { basketId: string; orderId: string },
) {
  const nights = nightsOf(parts.replica.state, pack, pack.eventIds, nowMs(parts))
  const held = paidOf(owner)
  const people = held.map(({ usual }) => personOf(nights, usual))
  const marks = { isRenewal: true as const, ...(held[0]?.usual.season?.card && { card: 1 }) }
  const most = Math.floor(packageLimits.places / nights.length)
  const all: SeasonTicket[] = []
  for (let from = 0; from < people.length; from += most) {
    const tickets = ticketsFor(pack, nights, people.slice(from, from + most), spared)
    await parts.selling.hold(by, { ...ids, ...asHold(pack, tickets, marks) })
    all.push(...tickets)
  }
  return all
}

/** @returns whether an e-mail is on its way */
async function writeTo(parts: Parts, by: Approved, orderId: string): Promise<boolean> {
  if (!settingOf(parts.replica.state, 'mail')) return false
  return sendOrder(parts, by, { orderId, operationId: v5(`${orderId} renewal`, v5.URL) }).then(
    () => true,
    (error: unknown) => (isRefusal(error, 'NO_MAIL_ADDRESS') ? false : Promise.reject(error)),
  )
}

/** Puts on sale what nobody has renewed. Other overdue reservations stay until a till needs their places. */
export function endRenewals(parts: Parts): Duty {
  const { replica, selling, terminalId } = parts
  async function work() {
    if (!packagesIn(replica.state).some(({ renewsUntil }) => renewsUntil)) return
    for (const order of await selling.overdue.list())
      if (order.lines.some(({ season }) => season?.isRenewal))
        await selling.overdue.release({ username: terminalId, name: terminalId }, order)
  }
  return duty(parts, {
    name: 'renewals',
    does: 'release what was not renewed',
    everyMs: { least: 2_000, most: 5_000 },
    work,
  })
}
