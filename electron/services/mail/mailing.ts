import { isDeepStrictEqual } from 'node:util'
import { Refusal } from '#shared/contract/refusals'
import type { Compare, Connection, Op } from '../../cluster/etcd/model'
import { readKeys } from '../../cluster/etcd/read-keys'
import { put, unchanged } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { editTries } from '../../terminal/edit-record'
import type { Server } from './failures'

const { mail, mailing } = keyspace.config

export type StoredMailing = ReturnType<typeof mailing.read>

/** The venue's mail server, and the status that the tills have recorded for it. */
export interface MailSetup {
  server: Server | undefined
  serverRevision: number
  mailing: StoredMailing
  /** Comparisons that pass if neither the server nor the status has changed since they were read. */
  unchanged: Compare[]
}

export async function readSetup(connection: Connection): Promise<MailSetup> {
  const keys = [mail.key(), mailing.key()]
  const found = await readKeys(connection, keys)
  const [server, noted] = keys.map(key => found.get(key))
  // An unreadable status is recreated, because it must not block sending.
  const notes = noted && mailing.decode(noted.value)
  return {
    server: server && mail.read(server),
    serverRevision: server?.modRevision ?? 0,
    mailing: notes?.ok ? notes.value : { passwordAt: [], stops: {} },
    unchanged: keys.map(key => unchanged(key, found.get(key)?.modRevision ?? 0)),
  }
}

export const putMailing = (value: StoredMailing): Op => put(mailing.key(), mailing.encode(value))

/** Updates part of the status, skipping the write if nothing changes. @throws Refusal `EDITED_MEANWHILE` */
export async function changeMailing(
  connection: Connection,
  change: (now: MailSetup) => Partial<StoredMailing>,
): Promise<void> {
  for (let tries = 0; tries < editTries; tries++) {
    const now = await readSetup(connection)
    const next = { ...now.mailing, ...change(now) }
    if (isDeepStrictEqual(next, now.mailing)) return
    if ((await connection.txn({ compare: now.unchanged, success: [putMailing(next)] })).succeeded) return
  }
  throw new Refusal('EDITED_MEANWHILE', { what: mailing.key() })
}
