import { v5 } from 'uuid'
import { newId } from '#shared/base/ids'
import { knownLanguage } from '#shared/base/language'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { depositedMinor } from '#shared/orders/deposits'
import type { Order } from '#shared/orders/order'
import type { NotRenewed } from '#shared/seasons/contract'
import type { Package } from '#shared/seasons/package'
import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import { keyspace } from '../../data/keyspace'
import { settingOf } from '../../data/replica'
import { editRecord, found } from '../../terminal/edit-record'
import { sendOrders } from '../mail'
import type { Approved } from '../selling'
import { offerTo } from './offer'
import { packagesIn, type SeasonDependencies } from './parts'
import {
  foresee,
  nightsNow,
  noteHeld,
  noteRefused,
  partiesOf,
  planOf,
  type RenewalPlan,
  reasonOf,
  stillWanted,
} from './renewal-plan'
import type { HeldSeasonTicket, SeasonTicketOwner } from './subscribers'
import { asHold, type SeasonTicket, ticketsFor } from './tickets'

/* A renewal is an ordinary reservation in its owner's name, so search, payment, reminders and release all work as usual. */

/**
 * How many owners are processed concurrently, so that one owner's hold is in flight while another's order is written. A
 * till writes one order at a time, so a higher number would not help.
 */
const atOnce = 3
/** Two owners may compete for the same substitute seat. */
const tries = 4

interface Renewal extends RenewalPlan {
  by: Approved
  until: string
}

export function createRenewal(parts: SeasonDependencies): Service<'seasons', 'renew' | 'foresee', Approved> {
  return {
    foresee: ({ packageId }) => foresee(parts, packageId),
    async renew(by, { packageId, until }) {
      const renewal = { ...(await planOf(parts, packageId)), by, until }
      const { pack, outcome } = renewal
      if (Date.parse(until) <= parts.clock.now()) throw new Refusal('IN_THE_PAST', {})
      const { start } = nightsNow(parts, pack)[0].event
      if (Date.parse(until) > Date.parse(start))
        throw new Refusal('SEASON_REFUSED', { reason: 'late-deadline' })
      await noteDeadline(parts, by, pack, { until, start })
      const open = openRenewalsOf(renewal.served)
      outcome.extended = await extendOpen(parts, renewal, open, start)
      const reserved: { name: string; order: Order }[] = []
      await sideBySide(renewal.waiting, async owner => {
        const { name = '' } = owner
        const made = name ? await renewFor(parts, renewal, owner) : 'no-name'
        if (typeof made === 'string') return noteRefused(parts, renewal, owner, made)
        reserved.push({ name, order: made.order })
        noteHeld(renewal, { name, orderId: made.order.orderId }, made.tickets)
      })
      // Queue the emails last, so that they do not slow down the holds. Include any left over from an interrupted run.
      const isWritten = await writeTo(parts, by, [...open, ...reserved.map(({ order }) => order)])
      for (const { name, order } of reserved)
        if (!isWritten(order)) outcome.unwritten.push({ name, orderId: order.orderId })
      return outcome
    },
  }
}

async function sideBySide<Item>(
  items: readonly Item[],
  work: (item: Item) => Promise<unknown>,
): Promise<void> {
  const left = items.values()
  await Promise.all(
    Array.from({ length: atOnce }, async () => {
      for (const item of left) await work(item)
    }),
  )
}

const openRenewalsOf = (owners: readonly SeasonTicketOwner[]): Order[] =>
  [
    ...new Set(
      owners.flatMap(({ held }) =>
        held.flatMap(({ order, usual }) => (usual.season?.isRenewal ? order : [])),
      ),
    ),
  ].filter(({ status, invoice }) => status === 'reserved' && !invoice)

/**
 * Applies the deadline to open renewals that would expire before the deadline or after the first date's `start`.
 * @returns how many renewals changed
 */
async function extendOpen(
  { selling }: SeasonDependencies,
  { by, until }: Renewal,
  orders: readonly Order[],
  start: string,
): Promise<number> {
  let extended = 0
  // A reservation with a deposit does not expire.
  for (const { orderId, reservedUntil = until } of orders.filter(order => depositedMinor(order) === 0)) {
    const fits =
      Date.parse(until) <= Date.parse(reservedUntil) && Date.parse(reservedUntil) <= Date.parse(start)
    if (fits) continue
    extended += await selling.extendReservation(by, { orderId, operationId: newId(), until }).then(
      () => 1,
      // The reservation has just been paid or released.
      (error: unknown) => (isRefusal(error, 'ORDER_IS') ? 0 : Promise.reject(error)),
    )
  }
  return extended
}

const noteDeadline = (
  parts: SeasonDependencies,
  by: Approved,
  { packageId, name }: Package,
  { until, start }: { until: string; start: string },
) =>
  editRecord(
    parts,
    { kind: keyspace.package, key: keyspace.package.key(packageId), by, what: name },
    stored => {
      // All subscribers share one deadline, and some have already been told about it. It can only be brought forward if
      // the first date was brought forward too.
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
  parts: SeasonDependencies,
  renewal: Renewal,
  owner: SeasonTicketOwner,
): Promise<{ order: Order; tickets: SeasonTicket[] } | NotRenewed['why']> {
  const { selling, replica } = parts
  const { by, pack, until } = renewal
  const { order: last } = owner.held[0]
  const offer = await offerTo(parts, pack, owner)
  const held = stillWanted(owner, offer)
  if (held.length === 0) return 'declined'
  const { orderId } = offer
  for (let attempt = 1; ; attempt++) {
    const basketId = newId()
    try {
      const tickets = await holdFor(parts, renewal, held, { basketId, orderId })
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

/** Holds an owner's seats in as many steps as needed. @throws Refusal `SEASON_REFUSED` if the owner cannot have a seat */
async function holdFor(
  parts: SeasonDependencies,
  { by, pack, spared }: Renewal,
  held: readonly HeldSeasonTicket[],
  ids: { basketId: string; orderId: string },
) {
  const nights = nightsNow(parts, pack)
  const all: SeasonTicket[] = []
  for (const people of partiesOf(nights, held)) {
    const tickets = ticketsFor(pack, nights, people, spared)
    await parts.selling.hold(by, { ...ids, ...asHold(pack, tickets, { isRenewal: true }) })
    all.push(...tickets)
  }
  return all
}

/** @returns a function that checks whether an order's email was queued */
async function writeTo(parts: SeasonDependencies, by: Approved, orders: readonly Order[]) {
  if (!settingOf(parts.replica.state, 'mail')) return () => false
  const letters = orders.map(order => ({ order, mailId: v5(`${order.orderId} renewal`, v5.URL) }))
  const unwritten = await sendOrders(parts, by, letters)
  return ({ orderId }: Order) => !unwritten.has(orderId)
}

/** Puts unrenewed seats on sale. Other overdue reservations are kept until a till needs their places. */
export function endRenewals(parts: SeasonDependencies): BackgroundJob {
  const { replica, selling, terminalId } = parts
  async function work() {
    if (!packagesIn(replica.state).some(({ renewsUntil }) => renewsUntil)) return
    for (const order of await selling.overdue.list())
      if (order.lines.some(({ season }) => season?.isRenewal))
        await selling.overdue.release({ username: terminalId, name: terminalId }, order)
  }
  return backgroundJob(parts, {
    name: 'renewals',
    does: 'release seats that were not renewed',
    everyMs: { least: 2_000, most: 5_000 },
    work,
  })
}
