import { Refusal } from '#shared/contract/refusals'
import { coded } from '#shared/languages/coded'
import type { Compare, Connection } from '../cluster/etcd/model'
import { put } from '../cluster/etcd/txn'
import { keyspace, prefixEnd, releaseFormatVersion } from '../data/keyspace'
import { venueFormatVersion } from '../data/replica'
import { type Actor, type AdministrativeStep, emptySequences } from './audit-log'
import { type EditOptions, editTries } from './edit-record'
import { nativeFormatVersion, olderTills, readFormatVersion } from './format-version'
import type { Uses } from './uses'

const { presence, terminal, ledger: sequences, config } = keyspace

/**
 * Raises the venue's data format version in one transaction. The default target is this release's version.
 *
 * Every till's record is rewritten with the new `v`, so an older till stops during startup, before it settles anything.
 * Every terminal's sequences are rewritten too, so sales from an older till that was merely disconnected are refused.
 * @throws Refusal `OLDER_TILLS`, `EDITED_MEANWHILE`
 */
export function raiseFormatVersion(
  options: EditOptions,
  by: Actor,
  to = releaseFormatVersion,
): Promise<void> {
  return options.auditLog.inTurn(async () => {
    for (let tries = 0; tries < editTries; tries++) {
      const from = await readFormatVersion(options.connection)
      if (from >= to) return
      const { succeeded } = await options.auditLog.administerInTurn({
        ...(await raising(options, to)),
        entry: {
          actor: by.username,
          subject: config.level.key(),
          action: 'house-raised',
          detail: { from, to },
        },
      })
      if (succeeded) return
    }
    throw new Refusal('EDITED_MEANWHILE', { what: coded.thing.tills() })
  })
}

/**
 * Raises the venue to the required format version, if every till has supported that version since being enrolled.
 * @returns whether the venue is now at that version
 * @throws Refusal any refusal from `raiseFormatVersion`
 */
export async function raiseFor(
  options: EditOptions & Uses<'replica'>,
  by: Actor,
  formatVersion: number,
): Promise<boolean> {
  const { connection, replica } = options
  if (venueFormatVersion(replica.state) >= formatVersion) return true
  const native = nativeFormatVersion(replica.state)
  if (native < formatVersion) return false
  await raiseFormatVersion(options, by, native)
  const raised = await connection.get(config.level.key())
  if (raised) await replica.reached(raised.modRevision)
  return true
}

async function raising(
  { connection, auditLog }: EditOptions,
  v: number,
): Promise<Omit<AdministrativeStep, 'entry'>> {
  const [running, tills, allSequences] = await Promise.all([
    readAll(connection, presence.prefix()),
    readAll(connection, terminal.prefix()),
    readAll(connection, sequences.prefix()),
  ])
  const terminalIds = olderTills(
    running.kvs.map(presence.read).map(sign => [sign.terminalId, sign]),
    v,
  )
  if (terminalIds.length > 0) throw new Refusal('OLDER_TILLS', { terminalIds })

  const records = tills.kvs.map(terminal.edit)
  const others = new Map(records.map(({ terminalId }) => [sequences.key(terminalId), emptySequences]))
  for (const kv of allSequences.kvs) others.set(kv.key, sequences.edit(kv))
  others.delete(auditLog.key)
  return {
    compare: [running.unwritten, tills.unwritten, allSequences.unwritten],
    sequences: { v },
    success: [
      put(config.level.key(), config.level.encode({ level: v })),
      ...records.map(till => put(terminal.key(till.terminalId), terminal.encode({ ...till, v }))),
      ...[...others].map(([key, numbers]) => put(key, sequences.encode({ ...numbers, v }))),
    ],
  }
}

/** Reads the keys under `prefix`. Also returns a compare that fails if any key there has since been created or changed. */
async function readAll(connection: Connection, prefix: string) {
  const rangeEnd = prefixEnd(prefix)
  const { kvs, revision } = await connection.range(prefix, rangeEnd)
  const unwritten: Compare = { key: prefix, rangeEnd, target: 'mod', is: '<', revision: revision + 1 }
  return { kvs, unwritten }
}
