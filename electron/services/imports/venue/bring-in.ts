import { allUnder } from '../../../cluster/etcd/all-under'
import type { KeyValue } from '../../../cluster/etcd/model'
import { keyspace } from '../../../data/keyspace'
import { draftUnit, withStatus } from './events'
import { orderUnits } from './orders'
import { peopleUnits, requestUnits } from './people'
import type { VenueImportRun } from './run'
import type { Missing } from './survey'

/** Writes the missing data. Events go on sale last. */
export async function bringIn(run: VenueImportRun, missing: Missing, hashesFully: boolean): Promise<void> {
  const { connection } = run
  const { importId, terms } = run.record
  await run.enter('writing')
  await run.write(await peopleUnits(missing.users, hashesFully, new Date().toISOString()))
  await run.write(missing.events.map(event => draftUnit(event, terms)))
  const sequences = await connection.get(keyspace.ledger.key(importId))
  await run.write(orderUnits(missing.sales, run.record, sequences && keyspace.ledger.edit(sequences)))
  await run.write(requestUnits(missing, Date.now()))
  const isOurDraft = (kv: KeyValue) =>
    run.wroteAt(kv.modRevision) && keyspace.event.read(kv).status === 'draft'
  const events = await allUnder(connection, keyspace.event.prefix())
  await run.write(events.filter(isOurDraft).map(kv => withStatus(kv, 'on-sale')))
  await finish(run, 'done')
}

/** Records the end of the import, first in the importer's audit trail (only once) and then in the import record. */
export async function finish(run: VenueImportRun, state: 'done' | 'taken-back'): Promise<void> {
  const { importId } = run.record
  await run.importer.auditLog.administer({
    operationId: `${importId}.${state}`,
    compare: [],
    success: [],
    entry: {
      actor: run.importer.by.username,
      subject: keyspace.importRun.key(importId),
      action: state === 'done' ? 'imported' : 'import-taken-back',
      detail: {},
    },
  })
  await run.enter(state)
}
