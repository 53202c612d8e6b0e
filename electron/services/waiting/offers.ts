import { isDeepStrictEqual } from 'node:util'
import { newId } from '#shared/base/ids'
import { isListed } from '#shared/events/event'
import type { Order } from '#shared/orders/order'
import { doorsMs, offerEnd } from '#shared/waiting/times'
import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import { put, remove, unchanged } from '../../cluster/etcd/txn'
import { keyspace, type WaitingListEntry } from '../../data/keyspace'
import { keptOf, settingOf, venueOf } from '../../data/replica'
import { instantOf } from '../../platform/clock'
import { trustedNowMs } from '../../terminal/trusted-date'
import { isHoldGoing, wouldStayHeld } from '../house-seats'
import { bypassAt, choose, dueAt, waitingListAt } from '../selling'
import { shortenOffers } from './earlier-start'
import { editEntry } from './edit-list'
import { offerMail, offerMailId } from './letter'
import { hasOpenOffer, listedEvents, offerMinutesOf, refused, type WaitingListDependencies } from './parts'

/** Makes the offers that are due and ends expired ones. Every till runs this, but only one till's transaction succeeds. */
export function keepOffering(parts: WaitingListDependencies): BackgroundJob {
  const { replica } = parts
  /** The lists that have been checked for duplicate entries since a customer was last changed. */
  let checked = new Set<string>()
  /** Maps each event to the start time that its offers were last checked against. */
  const starts = new Map<string, string>()
  async function serve(eventId: string, signal: AbortSignal): Promise<void> {
    const before = checked
    if (!before.has(eventId)) await dropSpareEntries(parts, eventId)
    before.add(eventId)
    let hasOffered = true
    while (hasOffered && !signal.aborted) hasOffered = await offerNext(parts, eventId)
    await releaseOverdue(parts, eventId)
    const event = replica.state.inventories.get(eventId)?.event?.value
    if (!event || starts.get(eventId) === event.start) return
    await shortenOffers(parts, event)
    starts.set(eventId, event.start)
  }
  const offering = backgroundJob(parts, {
    name: 'waiting-list',
    does: 'process a waiting list',
    everyMs: { least: 2_000, most: 4_000 },
    async work(signal) {
      await forgetEnded(parts)
      const failures: unknown[] = []
      for (const eventId of listedEvents(replica.state))
        await serve(eventId, signal).catch((error: unknown) => failures.push(error))
      if (failures.length > 0) throw failures[0]
    },
    onClose: replica.onChange(({ anew, kinds, events }) => {
      if (anew || kinds.has(keyspace.user.name)) checked = new Set()
      if (events.size > 0 && listedEvents(replica.state).some(eventId => events.has(eventId)))
        // Add jitter, or all tills would attempt the same offer concurrently.
        offering.soon(20 + Math.random() * 200)
    }),
  })
  return offering
}

/** Reserves places for the first entry in line that can be satisfied. @returns whether it made an offer */
async function offerNext(parts: WaitingListDependencies, eventId: string): Promise<boolean> {
  const { connection, replica, customers, selling, clock, terminalId } = parts
  const { state } = replica
  const nowMs = parts.clock.now()
  const event = state.inventories.get(eventId)?.event?.value
  const [due] = bypassAt(state, eventId, nowMs) ? [] : dueAt(state, eventId, nowMs)
  if (!event || !due) return false
  const { entry, tickets } = due
  // Do this before any await, so that the ticket type revisions match the list as it was just read.
  const choice = choose(state, tickets, { nowMs, taken: [], already: [], random: Math.random })
  const kv = await connection.get(keyspace.wish.key(entry.username, eventId))
  if (!kv || !isDeepStrictEqual(keyspace.wish.edit(kv), entry)) return false

  const customer = (await customers.named([entry.username])).get(entry.username)
  const { username = entry.username, language, email } = customer ?? {}
  const orderId = newId()
  const { timeZone = 'UTC' } = venueOf(state) ?? {}
  const until = offerEnd(event, { nowMs, timeZone, minutes: offerMinutesOf(state) })
  const ops = [put(kv.key, keyspace.wish.encode({ ...entry, orderId }))]
  if (email && settingOf(state, 'mail') && nowMs < doorsMs(event))
    ops.push(
      offerMail.queue({
        mailId: offerMailId,
        to: { username },
        data: { orderId },
        at: instantOf(clock),
        notAfter: until,
        orderId,
        terminalId,
      }),
    )
  const others = [{ key: kv.key, modRevision: kv.modRevision, ops }]
  const revision = await selling.reserveOffer({
    orderId,
    choice,
    until,
    buyer: username,
    language,
    customerPhone: entry.phone,
    others,
  })
  if (revision !== undefined) await replica.reached(revision)
  return revision !== undefined
}

/** An offer expires on time unless accepted. Other overdue reservations are kept until an entry or a sale needs their places. */
async function releaseOverdue(parts: WaitingListDependencies, eventId: string): Promise<void> {
  const { replica, selling, terminalId } = parts
  const overdue = await selling.overdue.noShows(eventId)
  if (overdue.length === 0) return
  const { state } = replica
  const nowMs = parts.clock.now()
  const offers = new Set(
    waitingListAt(state, eventId).flatMap(({ orderId, call }) => (call === 'coming' ? [] : orderId)),
  )
  const lapsed = overdue.filter(({ orderId }) => offers.has(orderId))
  const nextWith = (orders: readonly Order[]) =>
    dueAt(
      state,
      eventId,
      nowMs,
      orders.flatMap(({ lines }) => lines).filter(line => !wouldStayHeld(state, line, nowMs)),
    )[0]?.entry
  // Places that are available, or about to be, are allocated first.
  const next =
    lapsed.length > 0 || isHoldGoing(state, eventId, nowMs) || nextWith([]) ? undefined : nextWith(overdue)
  const candidates = next ? overdue : []
  // Keep each reservation that the entry can be satisfied without, starting with the one that expired most recently.
  const needed = candidates.reduceRight((kept, order) => {
    const others = kept.filter(one => one !== order)
    return nextWith(others) === next ? others : kept
  }, candidates)
  if (next && needed.length > 0)
    await noteNeeded(
      parts,
      next,
      needed.map(({ orderId }) => orderId),
    )
  for (const order of [...lapsed, ...needed])
    await selling.overdue.release({ username: terminalId, name: terminalId }, order)
}

/**
 * Records which reservations supply an offer's places, so that the list can show them. This is written first, because any
 * till may make the offer afterwards.
 */
async function noteNeeded(
  { connection }: WaitingListDependencies,
  { username, eventId }: WaitingListEntry,
  orderIds: string[],
) {
  const kv = await connection.get(keyspace.wish.key(username, eventId))
  const entry = kv && keyspace.wish.edit(kv)
  if (!kv || !entry || entry.orderId || orderIds.every(id => entry.needed?.includes(id))) return
  const needed = [...new Set([...(entry.needed ?? []), ...orderIds])]
  const success = [put(kv.key, keyspace.wish.encode({ ...entry, needed }))]
  await connection.txn({ compare: [unchanged(kv.key, kv.modRevision)], success })
}

/** Removes expired bypasses, and the lists of past or deleted performances. */
async function forgetEnded({ connection, replica, clock }: WaitingListDependencies): Promise<void> {
  const [{ state }, nowMs] = [replica, trustedNowMs({ replica, clock })]
  if (nowMs === undefined) return
  const isOver = (eventId: string) => {
    const event = state.inventories.get(eventId)?.event?.value
    return event ? !isListed(event, nowMs) : !state.inventories.has(eventId)
  }
  for (const [key, { eventId }] of [...keptOf(state, keyspace.wish)]) {
    if (!isOver(eventId)) continue
    const asShown = unchanged(
      keyspace.event.key(eventId),
      state.inventories.get(eventId)?.event?.modRevision ?? 0,
    )
    await connection.txn({ compare: [asShown], success: [remove(key)] })
  }
  for (const [key, { until }] of [...keptOf(state, keyspace.bypass)]) {
    const kv = Date.parse(until) <= nowMs ? await connection.get(key) : undefined
    if (kv && keyspace.bypass.read(kv).until === until)
      await connection.txn({ compare: [unchanged(key, kv.modRevision)], success: [remove(key)] })
  }
}

/** An entry stays with its customer record after a merge, so one person may have two. The later one is redundant. */
async function spareEntries(parts: WaitingListDependencies, eventId: string): Promise<WaitingListEntry[]> {
  const entries = waitingListAt(parts.replica.state, eventId)
  const people = await parts.customers.named(entries.map(({ username }) => username))
  const personOf = ({ username }: WaitingListEntry) => people.get(username)?.username ?? username
  const spare: WaitingListEntry[] = []
  for (const person of new Set(entries.map(personOf))) {
    const own = entries.filter(entry => personOf(entry) === person)
    if (own.length < 2) continue
    const offers = await Promise.all(own.map(entry => hasOpenOffer(parts, entry)))
    spare.push(...own.filter(({ orderId }) => !orderId).slice(offers.includes(true) ? 0 : 1))
  }
  return spare
}

/** Removes duplicates, so that each person has one entry on an event's list. Existing offers are kept. */
async function dropSpareEntries(parts: WaitingListDependencies, eventId: string): Promise<void> {
  for (const spare of await spareEntries(parts, eventId))
    await editEntry(parts, { username: parts.terminalId }, spare, async entry => {
      if (!isDeepStrictEqual(entry, spare)) throw refused('changed')
      return { action: 'wish-removed', detail: { turn: spare.turn } }
    })
}
