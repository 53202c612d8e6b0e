import { isAction } from '#shared/contract/actions'
import type { Service } from '#shared/contract/service'
import type { DoorEntries, DoorException, DoorVerdict } from '#shared/door/contract'
import { listedOrder } from '#shared/door/listed-order'
import { hasValidTickets } from '#shared/orders/order-states'
import { allUnder } from '../../cluster/etcd/all-under'
import { keyspace } from '../../data/keyspace'
import { editRecord, found } from '../../terminal/edit-record'
import type { DomainRoutes } from '../../terminal/routes'
import type { Uses } from '../../terminal/uses'
import type { Orders } from '../orders'
import type { DoneStep } from '../selling'
import { byCode, byName } from './comers'
import type { ScanRequest } from './judge'
import type { DoorList, ListedEntry } from './list'
import { readNoShows } from './no-shows'
import type { Door } from './offline-service'
import { exceptionsAmong, exceptionsAt, headsAt, tallyOf, ticketsAt } from './views'

const { reentry, doorQuestion } = keyspace

export function entriesRoutes(
  terminal: Uses<'connection' | 'replica' | 'auditLog'> & { door: Door; orders: Orders },
): Pick<DomainRoutes<'entries'>, 'of'> & Service<'entries', 'noShows' | 'setReentry' | 'setQuestion'> {
  const { replica, door } = terminal
  const { list, looks } = door
  const onWritten = (revision: number) => replica.reached(revision).then(looks.wake)
  const nameOf = (username: string) => replica.state.staff.get(username)?.name ?? username

  function entriesOf(eventId: string, earlier: readonly DoorException[]): DoorEntries {
    const performance = list.performance(eventId)
    const types = [...(replica.state.inventories.get(eventId)?.ticketTypes.values() ?? [])]
    const names = new Map(
      types.flatMap(({ value }) => value.prices.map(({ priceType, name }) => [priceType, name])),
    )
    return {
      tally: performance && list.whole?.eventIds.includes(eventId) ? tallyOf(door, [performance]) : undefined,
      // Like the tally, this is for the current date. Only an open door still counts those to let out after a postponement.
      heads:
        performance && list.nightOf(performance) === list.dayOf(performance).day
          ? headsAt(door, [performance])
          : 0,
      exceptions: [...exceptionsAt(list, eventId), ...earlier].map(one => ({
        ...one,
        by: one.by && nameOf(one.by),
        approval: one.approval && { ...one.approval, approvedBy: nameOf(one.approval.approvedBy) },
      })),
      allowsReentry: performance?.allowsReentry ?? false,
      prices: [...names].map(([priceType, name]) => ({
        priceType,
        name,
        question: list.house.questions.find(question => question.priceType === priceType)?.question ?? '',
      })),
    }
  }

  return {
    async *of({ eventId }, signal) {
      const earlier = await readEarlierExceptions(terminal, list, eventId)
      yield* looks.at(() => entriesOf(eventId, earlier), signal)
    },
    noShows: async ({ eventId }) => ({ parties: await readNoShows(terminal, list, eventId) }),
    async setReentry(by, { eventId, isAllowed }) {
      const { name } = found(replica.state.inventories.get(eventId)?.event, 'event', eventId).value
      await editRecord(terminal, { kind: reentry, key: reentry.key(eventId), by, what: name }, now =>
        (now?.isAllowed ?? false) === isAllowed
          ? { value: now }
          : { value: { ...now, isAllowed }, action: 'reentry-set', detail: { isAllowed }, onWritten },
      )
    },
    async setQuestion(by, { priceType, question }) {
      await editRecord(
        terminal,
        { kind: doorQuestion, key: doorQuestion.key(priceType), by, what: priceType },
        now =>
          (now?.question ?? '') === question
            ? { value: now }
            : {
                value: question ? { ...now, question } : undefined,
                action: 'door-question-set',
                detail: { question },
                onWritten,
              },
      )
    },
  }
}

/** Admits tickets that were just paid for at this till, if its door is configured to do so. */
export async function admitSale(
  { list, post, decide }: Door,
  { order, operationId, isUnattended }: DoneStep,
): Promise<void> {
  const choice = post.current()?.choice
  if (!choice?.admitsSales || isUnattended || !hasValidTickets(order)) return
  // In either case, the customer is not standing at this till.
  if (order.isForCollection || order.blank) return
  const step = order.steps?.findLast(step => step.operationId === operationId)
  if (operationId && !isAction(step?.action, 'sale', 'card-charged', 'card-replaced')) return
  const { orderId } = order
  const listed = listedOrder(order, list.orders.get(orderId)?.name)
  for (const [n, performance] of list.admitting(choice.eventId).entries()) {
    const { eventId } = performance
    const ticketIds = ticketsAt(listed, performance).map(({ ticketId }) => ticketId)
    if (ticketIds.length === 0) continue
    list.takeOrder(listed)
    await decide(
      {
        scanId: `${order.number}.${n}`,
        way: 'in',
        how: 'sale',
        eventId,
        door: choice.door,
        by: step?.by ?? order.seller,
      },
      byName(list, { orderId, eventId, ticketIds }),
    )
  }
}

/** A scan by another program, such as a turnstile. This till's own door need not be open. */
export async function scanForProgram(
  { list, decide }: Door,
  code: string,
  request: Omit<ScanRequest, 'how'>,
): Promise<DoorVerdict> {
  if (request.eventId) found(list.performance(request.eventId), 'event', request.eventId)
  const [verdict = { result: 'unreadable' }] = await decide(
    { ...request, how: 'program' },
    byCode(list, [code], request.eventId),
  )
  return verdict
}

/** Reads the door exceptions for a postponed performance's earlier dates, which no door list tracks any more. */
async function readEarlierExceptions(
  { connection, replica, orders }: Uses<'connection' | 'replica'> & { orders: Orders },
  list: DoorList,
  eventId: string,
): Promise<DoorException[]> {
  const event = replica.state.inventories.get(eventId)?.event?.value
  if (!event || !(event.postponement || event.rescheduled)) return []
  const entries = new Map<string, ListedEntry>()
  for (const kv of await allUnder(connection, keyspace.entry.prefix(eventId)))
    if (!list.isEntryOf(kv.key, event)) list.takeEntry(kv, entries)
  const nameless = exceptionsAmong(list, entries, new Map(), { isCalledOff: true })
  const parties = await orders.partiesAt(eventId, new Set(nameless.map(({ orderId }) => orderId)))
  const listed = new Map(parties.map(({ order, name }) => [order.orderId, listedOrder(order, name)]))
  return exceptionsAmong(list, entries, listed, { isCalledOff: true })
}
