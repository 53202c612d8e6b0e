import { detailOf } from '#shared/contract/actions'
import type { Place } from '#shared/orders/order'
import { aheadOf } from '../../cluster/etcd/ahead-of'
import type { Connection } from '../../cluster/etcd/model'
import { type AuditedAction, type Decoded, keyspace } from '../../data/keyspace'
import { visitAll } from '../../platform/visit-all'

interface RecordDecoder<Value> {
  prefix(): string
  decode(text: string): Decoded<Value>
}

/** Audit records without this text are not decoded. */
const usedActions = /"(gift-|event-edited)/

export type StoredVenue = Awaited<ReturnType<typeof storedAt>>

/** The report check's input, read at one revision. Unreadable values are skipped, because the audit reports them. */
export async function storedAt(connection: Connection, revision: number) {
  async function read<Value>(kind: RecordDecoder<Value>, having?: RegExp): Promise<Value[]> {
    const values: Value[] = []
    for await (const { kvs } of aheadOf(connection.pages(kind.prefix(), { revision })))
      await visitAll(having ? kvs.filter(kv => having.test(kv.value)) : kvs, ({ value }) => {
        const decoded = kind.decode(value)
        if (decoded.ok) values.push(decoded.value)
      })
    return values
  }
  const performances = await read(keyspace.event)
  const actions = [
    ...(await read(keyspace.audit, usedActions)),
    ...(await read(keyspace.recovered, usedActions)).flatMap(({ deed }) => deed ?? []),
  ]
  return {
    performances,
    users: await read(keyspace.user),
    orders: (await read(keyspace.order)).filter(order => order.status !== 'abandoned'),
    productionIds: new Map(performances.map(performance => [performance.eventId, performance.productionId])),
    movements: await read(keyspace.movement),
    closings: await read(keyspace.closing),
    drawers: await read(keyspace.drawer),
    settlements: await read(keyspace.settlement),
    closedMonths: await read(keyspace.closedMonth),
    starts: new Map(performances.map(({ eventId, start }) => [eventId, start])),
    programme: {
      events: performances,
      areas: await read(keyspace.area),
      sections: await read(keyspace.section),
      ticketTypes: await read(keyspace.ticketType),
      unusable: await unusableAt(connection, revision),
    },
    issuedGifts: actions.flatMap(issuedGift),
    earlierStarts: actions
      .toSorted((one, other) => one.at.localeCompare(other.at))
      .flatMap(action => {
        const start = detailOf(action, 'event-edited')?.start?.from
        return typeof start === 'string' ? { key: action.subject, start, until: action.at } : []
      }),
  }
}

/** The places under a technical hold. A claim's place can be determined only from its key. */
async function unusableAt(connection: Connection, revision: number): Promise<Place[]> {
  const places: Place[] = []
  for await (const { kvs } of connection.pages(keyspace.claim.prefix(), { revision }))
    for (const { key } of kvs.filter(kv => /"kind":"(technical|kill)"/.test(kv.value))) {
      const [, eventId = '', areaId = '', slot] = key.split(':')
      places.push({ eventId, areaId, slot: Number(slot) })
    }
  return places
}

function issuedGift(record: AuditedAction) {
  const { amountMinor, currency, isInBooks = false } = detailOf(record, 'gift-issued', 'gift-cancelled') ?? {}
  const sign = record.action === 'gift-issued' ? 1 : -1
  return amountMinor && currency
    ? [{ at: record.at, currency, amountMinor: sign * amountMinor, isInBooks }]
    : []
}
