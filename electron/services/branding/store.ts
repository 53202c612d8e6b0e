import { createHash } from 'node:crypto'
import { type Branding, picturesIn } from '#shared/branding/branding'
import type { AuditAction } from '#shared/contract/actions'
import { coded } from '#shared/languages/coded'
import type { Connection, Op } from '../../cluster/etcd/model'
import { put, remove, unchanged } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import type { Actor } from '../../terminal/audit-log'
import { editRecord } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'
import type { Picture } from './read-picture'

const kind = keyspace.config.branding

export const hashOf = ({ bytes }: Picture): string =>
  createHash('sha256').update(bytes).digest('hex').slice(0, 32)

/** The writes that store the pictures that `next` adds, and delete those that it no longer uses. */
export function pictureWrites(now: Branding, next: Branding, pictures: readonly Picture[]): Op[] {
  const [before, after] = [picturesIn(now), picturesIn(next)]
  const added = [...new Map(pictures.map(one => [hashOf(one), one]))].filter(([hash]) => !before.has(hash))
  return [
    ...added.map(([hash, { type, bytes }]) =>
      put(keyspace.picture.key(hash), keyspace.picture.encode({ type, base64: bytes.toString('base64') })),
    ),
    ...[...before].filter(hash => !after.has(hash)).map(hash => remove(keyspace.picture.key(hash))),
  ]
}

/**
 * Changes the setting and its pictures in one transaction, so that no picture is ever missing or left behind.
 * @param change returns undefined if there is nothing to change
 * @param pictures those that the change adds
 * @throws Refusal any thrown by `editRecord`
 */
export async function editBranding(
  options: Uses<'connection' | 'replica' | 'auditLog'>,
  by: Actor,
  change: (now: Branding) => ({ value: Branding } & AuditAction) | undefined,
  pictures: readonly Picture[] = [],
): Promise<Branding> {
  const edit = { kind, key: kind.key(), by, what: coded.thing.branding() }
  const saved = await editRecord(options, edit, stored => {
    const changed = change(stored ?? {})
    if (!changed) return { value: stored }
    const also = pictureWrites(stored ?? {}, changed.value, pictures)
    return { ...changed, also, onWritten: (revision: number) => options.replica.reached(revision) }
  })
  return saved ?? {}
}

/** Carries over a single performance's picture when it becomes the first date of a new production. */
export async function bringingPicture(connection: Connection, eventId: string, productionId: string) {
  const kv = await connection.get(kind.key())
  const stored = kv && kind.edit(kv)
  const own = new Map(Object.entries(stored?.pictures ?? {})).get(eventId)
  if (!kv || !own) return { compare: [], also: [] }
  const pictures = { [productionId]: own, ...stored?.pictures }
  return {
    compare: [unchanged(kind.key(), kv.modRevision)],
    also: [put(kind.key(), kind.encode({ ...stored, pictures }))],
  }
}
