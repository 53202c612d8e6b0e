import { isAction } from '#shared/contract/actions'
import { depositedMinor } from '#shared/orders/deposits'
import type { Order } from '#shared/orders/order'
import { stateOf } from '#shared/orders/order-states'
import { slotState } from '#shared/selling/occupancy'
import type { ListFigures, Standing, WaitingList, WishRow } from '#shared/waiting/contract'
import { doorsMs } from '#shared/waiting/times'
import { wished } from '#shared/waiting/wish'
import { readKeys } from '../../cluster/read-keys'
import { keyspace, type StoredWish } from '../../keyspace'
import { type AreaState, keptOf, shownState, type Touched, toldState } from '../../replica'
import { found } from '../../terminal/edit-record'
import { statesOf } from '../../terminal/states'
import { orderIn, orderKey, readOrders } from '../orders'
import { bypassAt, isHere, typesFor, wishesAt } from '../selling'
import { offerMailId } from './letter'
import { countOf, venueTimeNow, isLapsed, listedEvents, offerMinutesOf, type Parts } from './parts'

type Unanswered = 'mailed' | 'to-call'

function standingOf(wish: StoredWish, order: Order | undefined, unanswered: Unanswered): Standing {
  const { orderId, call } = wish
  if (!orderId) return 'waiting'
  if (!order || isLapsed(wish, order)) return 'lapsed'
  if (!stateOf(order).owes) return 'bought'
  return order.payments.length > 0 ? 'coming' : (call ?? unanswered)
}

function lapseOf(wish: StoredWish, order: Order | undefined, unanswered: Unanswered): WishRow['lapse'] {
  const { call } = wish
  const lastAt = order?.steps?.at(-1)?.at
  if (lastAt && order.status !== 'released' && isLapsed(wish, order)) return { at: lastAt, why: 'gave-back' }
  const step = order?.steps?.find(
    ({ action }) => isAction(action, 'reservation-expired') || isAction(action, 'reservation-let-go'),
  )
  if (!step) return undefined
  const hasRunOut = isAction(step.action, 'reservation-expired')
  return { at: step.at, why: hasRunOut || call === 'no-answer' ? (call ?? unanswered) : 'declined' }
}

/** An event's wishes, each with what has come of it, and with its reservation while that is open. */
async function standingsAt({ connection, replica }: Parts, eventId: string) {
  const wishes = wishesAt(replica.state, eventId)
  const keysOf = ({ orderId }: StoredWish) =>
    orderId ? [orderKey(orderId), keyspace.mail.key(orderId, offerMailId)] : []
  const kvs = await readKeys(connection, wishes.flatMap(keysOf))
  return wishes.map(wish => {
    const [orderKv, mailKv] = keysOf(wish).map(key => kvs.get(key))
    const order = orderIn(orderKv)
    const mail = mailKv && keyspace.mail.decode(mailKv.value)
    const unanswered = mail?.ok && mail.value.state === 'sent' ? 'mailed' : 'to-call'
    const standing = standingOf(wish, order, unanswered)
    return {
      wish: { ...wish, count: countOf(wish, order) },
      standing,
      lapse: lapseOf(wish, order, unanswered),
      open: order && stateOf(order).owes && standing !== 'lapsed' ? order : undefined,
    }
  })
}

const accessibleLeftIn = (areas: Iterable<AreaState>): number =>
  [...areas].flatMap(area =>
    (area.section?.rows ?? []).flatMap(({ seats }) =>
      seats.filter(
        ({ kind, slot }) =>
          (kind === 'wheelchair' || kind === 'companion') && shownState(area, slot) === slotState.free,
      ),
    ),
  ).length

/** @throws Refusal `NOT_FOUND` */
export async function readList(parts: Parts, eventId: string): Promise<WaitingList> {
  const { state } = parts.replica
  const event = found(state.inventories.get(eventId)?.event?.value, 'event', eventId)
  const standings = await standingsAt(parts, eventId)
  const needed = await readOrders(
    parts.connection,
    standings.flatMap(({ wish, open }) => (open && wish.needed) || []),
  )
  const people = await parts.customers.named([
    ...standings.map(({ wish }) => wish.username),
    ...needed.flatMap(({ order }) => order.buyer ?? []),
  ])
  const wishes = standings.map(({ wish, standing, lapse, open }): WishRow => {
    const { username, orderId } = wish
    const { name = '', phone, email } = people.get(username) ?? {}
    const takenFrom = needed
      .filter(({ order }) => order.status === 'released' && wish.needed?.includes(order.orderId))
      .map(({ order }) => order.customerName ?? people.get(order.buyer ?? '')?.name ?? order.number)
    const offer = open && {
      ...(takenFrom.length > 0 && { takenFrom }),
      until: depositedMinor(open) > 0 ? undefined : open.reservedUntil,
      places: open.lines.map(({ areaName, placeLabel }) => ({ areaName, placeLabel })),
      totalMinor: open.totalMinor,
    }
    const person = { username, name, phone: wish.phone ?? phone, email, isHere: isHere(wish, event) }
    return { ...wished.parse(wish), ...person, standing, orderId, lapse, offer }
  })
  const types = typesFor(state, { eventId, count: 1 }, venueTimeNow(parts))
  return {
    wishes,
    accessibleLeft: accessibleLeftIn(state.inventories.get(eventId)?.areas.values() ?? []),
    doorsAt: new Date(doorsMs(event)).toISOString(),
    offerMinutes: offerMinutesOf(state),
    ticketTypes: types.map(({ type, name, sells }) => ({ type, name, isSeated: sells.by === 'zones' })),
    bypass: bypassAt(state, eventId, venueTimeNow(parts)),
  }
}

const placesOf = (some: { wish: StoredWish }[]) => some.reduce((sum, { wish }) => sum + wish.count, 0)

export async function readFigures(parts: Parts): Promise<{ lists: ListFigures[] }> {
  const { state } = parts.replica
  const lists = listedEvents(state).map(async eventId => {
    const all = await standingsAt(parts, eventId)
    const event = state.inventories.get(eventId)?.event?.value
    const waiting = all.filter(({ standing }) => standing === 'waiting')
    const untold = all.filter(({ standing }) => standing === 'to-call')
    const toCallOut = untold.filter(({ wish }) => event && isHere(wish, event)).length
    return {
      eventId,
      waiting: waiting.length,
      places: placesOf(waiting),
      foyer: event && {
        from: new Date(doorsMs(event)).toISOString(),
        places: placesOf(waiting.filter(({ wish }) => isHere(wish, event))),
      },
      offered: all.filter(({ open }) => open).length,
      toCall: untold.length - toCallOut,
      toCallOut,
      missedInFoyer: all.filter(({ wish, lapse }) => lapse?.why === 'to-call' && event && isHere(wish, event))
        .length,
      bypass: bypassAt(state, eventId, venueTimeNow(parts)),
    }
  })
  return { lists: await Promise.all(lists) }
}

const shownKinds = [keyspace.wish, keyspace.bypass, keyspace.user, keyspace.config.waiting].map(
  ({ name }) => name,
)

/** Yields a view now, and after each change that may concern a list. */
export async function* following<View>(
  { replica }: Parts,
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
