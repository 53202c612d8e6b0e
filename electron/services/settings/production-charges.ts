import type { Input } from '#shared/contract/service'
import { productionOf } from '#shared/events/production-of'
import { chargesOfProduction } from '#shared/selling/charges'
import type { ProductionCharges } from '#shared/settings/contract'
import type { Connection } from '../../cluster/etcd/model'
import { put, unchanged } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import type { Actor } from '../../terminal/audit-log'
import { withChangedFields } from '../../terminal/changed-fields'
import { editRecord, found } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'

const kind = keyspace.config.charges

/** Sets or removes a production's own tax or fee. @throws Refusal `NOT_FOUND`, `EDITED_MEANWHILE` */
export async function setCharges(
  options: Uses<'connection' | 'replica' | 'auditLog'>,
  by: Actor,
  { productionId, seen, wanted }: Input<'settings', 'setCharges'>,
): Promise<void> {
  const { replica } = options
  const events = [...replica.state.inventories.values()].flatMap(({ event }) => event?.value ?? [])
  const { name } = found(
    events.find(event => productionOf(event) === productionId),
    'event',
    productionId,
  )
  await editRecord(options, { kind, key: kind.key(), by, what: name }, stored => {
    const { tax = null, fee = null } = chargesOfProduction(productionId, stored ?? {}) ?? {}
    const next = withChangedFields<ProductionCharges>(name, { now: { tax, fee }, seen, wanted })
    if (!next) return { value: stored }
    const { [productionId]: _before, ...productions } = stored?.productions ?? {}
    if (next.tax || next.fee)
      productions[productionId] = { tax: next.tax ?? undefined, fee: next.fee ?? undefined }
    return {
      value: { ...stored, productions },
      action: 'charges-set',
      detail: { productionId, ...next },
      onWritten: (revision: number) => replica.reached(revision),
    }
  })
}

/** Carries over a single performance's tax and fee when it becomes the first date of a new production. */
export async function bringingCharges(connection: Connection, eventId: string, productionId: string) {
  const kv = await connection.get(kind.key())
  const compare = [unchanged(kind.key(), kv?.modRevision ?? 0)]
  const stored = kv && kind.edit(kv)
  const own = stored && chargesOfProduction(eventId, stored)
  if (!own) return { compare }
  const { [eventId]: _moved, ...others } = stored.productions
  return {
    compare,
    also: [put(kind.key(), kind.encode({ ...stored, productions: { [productionId]: own, ...others } }))],
  }
}
