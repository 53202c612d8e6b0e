import type { Order } from '#shared/orders/order'
import type { KeyValue } from '../../../cluster/etcd/model'
import { put, remove, removePrefix, unchanged } from '../../../cluster/etcd/txn'
import { claimsOf, keyspace, prefixEnd, purchasesOf } from '../../../data/keyspace'
import { removal } from '../../customers'
import { noneUnder, type Unit } from './batches'
import { finish } from './bring-in'
import { type Holdings, holdingsOf } from './built-on'
import { withStatus } from './events'
import type { VenueImportRun } from './run'

const {
  area,
  audit,
  claim,
  email,
  event,
  favourite,
  ledger: sequences,
  notification,
  order,
  purchase,
  ticketType,
  user,
} = keyspace

/**
 * Removes an import's data, starting with the last order, so that the import can resume if the removal stops part-way.
 * @returns descriptions of the changes that depend on the import. If there are any, nothing is removed.
 */
export async function takeBack(run: VenueImportRun): Promise<string[]> {
  const holdings = await holdingsOf(run)
  if (holdings.builtOn.length > 0) return holdings.builtOn
  const { of } = holdings
  await run.enter('taking-back')
  await run.write(closingUnits(holdings))
  await run.write(
    [...of(favourite), ...of(notification)].map(({ key }) => ({ guards: [], ops: [remove(key)] })),
  )
  await run.write(
    holdings.messages.map(kv => ({ guards: [unchanged(kv.key, kv.modRevision)], ops: removal(kv) })),
  )
  await run.write(orderUnits(holdings))
  await run.write(of(event).map(eventUnit))
  await run.write(of(user).map(personUnit))
  await finish(run, 'taken-back')
  return []
}

/** Closes sales, unless a till has claimed a place since the check. Every hold is conditional on its ticket type's revision. */
function* closingUnits({ of, revision }: Holdings): Generator<Unit> {
  const types = new Map(of(event).map(kv => [event.read(kv).eventId, [] as KeyValue[]]))
  for (const kv of of(ticketType)) types.get(ticketType.read(kv).eventId)?.push(kv)
  for (const kv of of(event)) {
    const { eventId } = event.read(kv)
    const { guards, ops } = withStatus(kv, 'draft')
    const key = claim.prefix(eventId)
    yield {
      guards: [...guards, { key, rangeEnd: prefixEnd(key), target: 'mod', is: '<', revision: revision + 1 }],
      ops: [...ops, ...(types.get(eventId) ?? []).map(type => put(type.key, type.value))],
    }
  }
}

/** Each order has one audit record, one number and one receipt, so removing it decrements each sequence by one. */
function* orderUnits({ of }: Holdings): Generator<Unit> {
  const orders = new Map(of(order).map(kv => [kv.key, kv]))
  const [books] = of(sequences)
  for (const kv of of(audit).toReversed()) {
    const { n, subject, previousHash: auditHash } = audit.read(kv)
    const sold = orders.get(subject)
    if (!sold || !books) throw new Error(`${kv.key} has no order or no ledger`)
    const sale = order.read(sold) as Order
    const before = {
      ...sequences.edit(books),
      lastOrder: n - 1,
      lastReceipt: n - 1,
      lastAudit: n - 1,
      auditHash,
    }
    yield {
      guards: [unchanged(subject, sold.modRevision)],
      ops: [
        ...[subject, kv.key, ...claimsOf(sale).keys(), ...purchasesOf(sale).keys()].map(remove),
        n > 1 ? put(books.key, sequences.encode(before)) : remove(books.key),
      ],
    }
  }
}

function eventUnit(kv: KeyValue): Unit {
  const { eventId } = event.read(kv)
  return {
    guards: [noneUnder(claim.prefix(eventId))],
    ops: [remove(kv.key), removePrefix(area.prefix(eventId)), removePrefix(ticketType.prefix(eventId))],
  }
}

function personUnit(kv: KeyValue): Unit {
  const { username, email: address } = user.read(kv)
  return {
    guards: [unchanged(kv.key, kv.modRevision), noneUnder(purchase.prefix(username))],
    ops: [remove(kv.key), ...(address ? [remove(email.key(address.toLowerCase()))] : [])],
  }
}
