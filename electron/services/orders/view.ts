import { amountOf } from '#shared/drawers/figures'
import { isListed } from '#shared/events/event'
import { withEntries } from '#shared/orders/entries/index'
import type { OrderView } from '#shared/orders/find-orders'
import type { Order } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { owedBy } from '#shared/orders/payment-methods'
import type { KeyValue } from '../../cluster/etcd/model'
import { type Mirror, type MirrorOptions, mirror } from '../../cluster/etcd/watch'
import { keyspace } from '../../data/keyspace'
import { type FeedItem, type ReplicaState, withEventsNow } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { changeLimits } from '../settings'
import { calledOffIn } from './called-off'
import { usedTickets } from './entries'
import type { BuyerDirectory } from './find'
import { asFirstPaid } from './first-paid'
import { unspentCredit } from './gift-cards'
import { readOrder } from './read'
import { recordAt } from './trail'

interface ViewOptions extends Uses<'connection' | 'replica' | 'clock' | 'log'> {
  buyers: BuyerDirectory
}

/** An order's page reads the audit records for at most this many recent steps. */
const stepsAtMost = 60

/** Follows one order, yielding its current state and then its state after each change at any till and each scan. */
export function createOrderViews({ connection, replica, clock, buyers, log }: ViewOptions) {
  const viewOf = async (order: Order): Promise<OrderView> => {
    const steps = (order.steps ?? []).slice(-stepsAtMost)
    const [names, said] = await Promise.all([
      buyers.named(order.buyer === undefined ? [] : [order.buyer]),
      Promise.all(steps.map(step => recordAt(connection, step.terminalId, step.record))),
    ])
    const buyer = order.buyer === undefined ? undefined : names.get(order.buyer)
    return {
      order: withEventsNow(replica.state, withEntries(order)),
      ...(buyer && { buyer }),
      people: Object.fromEntries(
        [...peopleIn(order), ...said.flatMap(record => approverIn(record?.detail))].flatMap(username => {
          const name = replica.state.staff.get(username)?.name
          return name === undefined ? [] : [[username, name]]
        }),
      ),
      hosts: Object.fromEntries(
        [...replica.state.terminals].flatMap(([terminalId, { hostedBy }]) =>
          hostedBy ? [[terminalId, hostedBy]] : [],
        ),
      ),
      said: Object.fromEntries(
        said.flatMap((record, n) => {
          const operationId = steps[n]?.operationId
          return record && operationId === record.detail.operationId ? [[operationId, record.detail]] : []
        }),
      ),
      ...(await calledOffIn({ connection, replica, clock }, order)),
      used: await usedTickets({ connection, replica, clock }, order),
      firstPayments: (await asFirstPaid(connection, order)).payments,
      returnableCredit: (await unspentCredit(connection, order, 'returnable')).map(part => ({
        method: owedBy(part),
        amountMinor: part.amountMinor,
      })),
      automaticCreditMinor: amountOf(await unspentCredit(connection, order, 'automatic')),
      priceLists: priceListsOf(replica.state, order),
      over: overIn(replica.state, order, clock.now()),
      limits: { ...changeLimits(replica) },
    }
  }

  return {
    /** @throws Refusal `NOT_FOUND` */
    async *follow(
      orderId: string,
      signal: AbortSignal | undefined,
    ): AsyncGenerator<FeedItem<OrderView, OrderView>, void> {
      await readOrder(connection, orderId)
      const key = keyspace.order.key(orderId)
      let now: { kv: KeyValue; revision: number } | undefined
      let epoch = ''
      let wake = () => {}
      const changed = (kv: KeyValue | undefined, revision: number) => {
        if (kv?.key === key) now = { kv, revision }
        wake()
      }
      let shown: typeof now
      const showAgain = () => !now && shown && changed(shown.kv, shown.revision)
      let scans: Mirror | undefined
      const followScans = (after: MirrorOptions['after']) =>
        mirror({
          connection,
          prefix: keyspace.entry.prefix(),
          snapshotPrefixes: [key],
          after,
          log,
          onSnapshot: () => ({ take() {}, done: showAgain }),
          onChanges(_revision, changes) {
            if (changes.some(change => change.type === 'put' && change.kv.key.includes(`:${orderId}:`)))
              showAgain()
          },
          onState: () => {},
        })
      const watching = mirror({
        connection,
        prefix: key,
        log,
        onSnapshot() {
          let found: KeyValue | undefined
          return {
            take: kvs => {
              found = kvs.find(kv => kv.key === key) ?? found
            },
            done: snapshot => {
              epoch = snapshot.clusterId
              if (!signal?.aborted) scans ??= followScans(snapshot)
              changed(found, snapshot.revision)
            },
          }
        },
        onChanges: (revision, changes) => {
          for (const change of changes) if (change.type === 'put') changed(change.kv, revision)
        },
        onState: () => {},
      })
      const stopListening = replica.onChange(({ edited }) => {
        if ([...edited].some(eventId => shown?.kv.value.includes(eventId))) showAgain()
      })
      const stop = () => wake()
      signal?.addEventListener('abort', stop)
      try {
        while (!signal?.aborted) {
          const next = now
          now = undefined
          shown = next ?? shown
          const order = next && keyspace.order.read(next.kv)
          if (next && order && order.status !== 'abandoned')
            yield { kind: 'snapshot', epoch, revision: next.revision, value: await viewOf(order) }
          else
            await new Promise<void>(resolve => {
              wake = resolve
              if (now || signal?.aborted) resolve()
            })
        }
      } finally {
        signal?.removeEventListener('abort', stop)
        stopListening()
        watching.close()
        scans?.close()
      }
    },
  }
}

/** Who approved a step, according to its audit record. */
const approverIn = (detail: Record<string, unknown> = {}) =>
  typeof detail.approvedBy === 'string' ? [detail.approvedBy] : []

/** All the usernames that an order refers to. */
function peopleIn({ seller, refunds, exchanges = [], cancelled = [], steps = [], invoice }: Order) {
  const people = new Set([seller])
  for (const { by } of [...refunds, ...exchanges, ...cancelled, ...steps]) people.add(by)
  if (invoice?.cancelled) people.add(invoice.cancelled.by)
  return people
}

function priceListsOf({ inventories }: ReplicaState, { lines }: Order): OrderView['priceLists'] {
  const types = new Set(
    lines.map(line => inventories.get(line.eventId)?.ticketTypes.get(line.ticketType)?.value),
  )
  return [...types].flatMap(type =>
    type ? [{ eventId: type.eventId, ticketType: type.type, prices: type.prices }] : [],
  )
}

function overIn({ inventories }: ReplicaState, order: Order, nowMs: number): OrderView['over'] {
  const events = new Set(keptLines(order).flatMap(line => inventories.get(line.eventId)?.event?.value ?? []))
  const over = [...events].filter(event => !event.cancellation && !isListed(event, nowMs))
  return over.length > 0 ? over.map(({ eventId, name, start }) => ({ eventId, name, start })) : undefined
}
