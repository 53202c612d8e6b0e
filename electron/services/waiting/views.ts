import { isAction } from '#shared/contract/actions'
import { depositedMinor } from '#shared/orders/deposits'
import type { Order } from '#shared/orders/order'
import { stateOf } from '#shared/orders/order-states'
import type { ListFigures, WaitingList, WaitingListRow, WaitingStatus } from '#shared/waiting/contract'
import { wished } from '#shared/waiting/entry'
import { doorsMs } from '#shared/waiting/times'
import { readKeys } from '../../cluster/etcd/read-keys'
import { keyspace, type WaitingListEntry } from '../../data/keyspace'
import { keptOf, type Touched, toldState } from '../../data/replica'
import { found } from '../../terminal/edit-record'
import { statesOf } from '../../terminal/states'
import { orderIn, orderKey, readOrders } from '../orders'
import { bypassAt, isHere, typesFor, waitingListAt } from '../selling'
import { offerMailId } from './letter'
import { countOf, isLapsed, listedEvents, offerMinutesOf, type WaitingListDependencies } from './parts'

type Unanswered = 'mailed' | 'to-call'

function statusOf(entry: WaitingListEntry, order: Order | undefined, unanswered: Unanswered): WaitingStatus {
  const { orderId, call } = entry
  if (!orderId) return 'waiting'
  if (!order || isLapsed(entry, order)) return 'lapsed'
  if (!stateOf(order).owes) return 'bought'
  return order.payments.length > 0 ? 'coming' : (call ?? unanswered)
}

function lapseOf(
  entry: WaitingListEntry,
  order: Order | undefined,
  unanswered: Unanswered,
): WaitingListRow['lapse'] {
  const { call } = entry
  const lastAt = order?.steps?.at(-1)?.at
  if (lastAt && order.status !== 'released' && isLapsed(entry, order)) return { at: lastAt, why: 'gave-back' }
  const step = order?.steps?.find(
    ({ action }) => isAction(action, 'reservation-expired') || isAction(action, 'reservation-let-go'),
  )
  if (!step) return undefined
  const hasRunOut = isAction(step.action, 'reservation-expired')
  return { at: step.at, why: hasRunOut || call === 'no-answer' ? (call ?? unanswered) : 'declined' }
}

/** An event's entries, each with its status and any open reservation. */
async function statusesAt({ connection, replica }: WaitingListDependencies, eventId: string) {
  const entries = waitingListAt(replica.state, eventId)
  const keysOf = ({ orderId }: WaitingListEntry) =>
    orderId ? [orderKey(orderId), keyspace.mail.key(orderId, offerMailId)] : []
  const kvs = await readKeys(connection, entries.flatMap(keysOf))
  return entries.map(entry => {
    const [orderKv, mailKv] = keysOf(entry).map(key => kvs.get(key))
    const order = orderIn(orderKv)
    const mail = mailKv && keyspace.mail.decode(mailKv.value)
    const unanswered = mail?.ok && mail.value.state === 'sent' ? 'mailed' : 'to-call'
    const status = statusOf(entry, order, unanswered)
    return {
      entry: { ...entry, count: countOf(entry, order) },
      standing: status,
      lapse: lapseOf(entry, order, unanswered),
      open: order && stateOf(order).owes && status !== 'lapsed' ? order : undefined,
    }
  })
}

/** @throws Refusal `NOT_FOUND` */
export async function readList(parts: WaitingListDependencies, eventId: string): Promise<WaitingList> {
  const { state } = parts.replica
  const event = found(state.inventories.get(eventId)?.event?.value, 'event', eventId)
  const standings = await statusesAt(parts, eventId)
  const needed = await readOrders(
    parts.connection,
    standings.flatMap(({ entry, open }) => (open && entry.needed) || []),
  )
  const people = await parts.customers.named([
    ...standings.map(({ entry }) => entry.username),
    ...needed.flatMap(({ order }) => order.buyer ?? []),
  ])
  const entries = standings.map(({ entry, standing: status, lapse, open }): WaitingListRow => {
    const { username, orderId } = entry
    const { name = '', phone, email } = people.get(username) ?? {}
    const takenFrom = needed
      .filter(({ order }) => order.status === 'released' && entry.needed?.includes(order.orderId))
      .map(({ order }) => order.customerName ?? people.get(order.buyer ?? '')?.name ?? order.number)
    const offer = open && {
      ...(takenFrom.length > 0 && { takenFrom }),
      until: depositedMinor(open) > 0 ? undefined : open.reservedUntil,
      places: open.lines.map(({ areaName, placeLabel }) => ({ areaName, placeLabel })),
      totalMinor: open.totalMinor,
    }
    const person = { username, name, phone: entry.phone ?? phone, email, isHere: isHere(entry, event) }
    return { ...wished.parse(entry), ...person, standing: status, orderId, lapse, offer }
  })
  const types = typesFor(state, { eventId, count: 1 }, parts.clock.now())
  return {
    wishes: entries,
    doorsAt: new Date(doorsMs(event)).toISOString(),
    offerMinutes: offerMinutesOf(state),
    ticketTypes: types.map(({ type, name, sells }) => ({ type, name, isSeated: sells.by === 'zones' })),
    bypass: bypassAt(state, eventId, parts.clock.now()),
  }
}

const placesOf = (some: { entry: WaitingListEntry }[]) =>
  some.reduce((sum, { entry }) => sum + entry.count, 0)

export async function readFigures(parts: WaitingListDependencies): Promise<{ lists: ListFigures[] }> {
  const { state } = parts.replica
  const lists = listedEvents(state).map(async eventId => {
    const all = await statusesAt(parts, eventId)
    const event = state.inventories.get(eventId)?.event?.value
    const waiting = all.filter(({ standing: status }) => status === 'waiting')
    const untold = all.filter(({ standing: status }) => status === 'to-call')
    const toCallOut = untold.filter(({ entry }) => event && isHere(entry, event)).length
    return {
      eventId,
      waiting: waiting.length,
      places: placesOf(waiting),
      foyer: event && {
        from: new Date(doorsMs(event)).toISOString(),
        places: placesOf(waiting.filter(({ entry }) => isHere(entry, event))),
      },
      offered: all.filter(({ open }) => open).length,
      toCall: untold.length - toCallOut,
      toCallOut,
      missedInFoyer: all.filter(
        ({ entry, lapse }) => lapse?.why === 'to-call' && event && isHere(entry, event),
      ).length,
      bypass: bypassAt(state, eventId, parts.clock.now()),
    }
  })
  return { lists: await Promise.all(lists) }
}

const shownKinds = [keyspace.wish, keyspace.bypass, keyspace.user, keyspace.config.waiting].map(
  ({ name }) => name,
)

/** Yields a view immediately, and again after each change that may affect a list. */
export async function* following<View>(
  { replica }: WaitingListDependencies,
  read: () => Promise<View>,
  signal: AbortSignal | undefined,
): AsyncGenerator<View, void, void> {
  const concerns = ({ anew, kinds, edited, orders, mail }: Touched) =>
    anew ||
    edited.size > 0 ||
    shownKinds.some(name => kinds.has(name)) ||
    [...keptOf(replica.state, keyspace.wish).values()].some(
      ({ orderId }) => orderId && (orders.has(orderKey(orderId)) || mail.has(orderId)),
    )
  const changes = toldState(0)
  const stop = replica.onChange(touched => concerns(touched) && changes.set(changes.state() + 1))
  try {
    for await (const _ of statesOf(changes, signal)) yield await read()
  } finally {
    stop()
  }
}
