import { picturesIn } from '#shared/branding/branding'
import type { Connection } from '../../cluster/etcd/model'
import { keyspace } from '../../data/keyspace'
import { settingOf } from '../../data/replica'
import type { Uses } from '../../terminal/uses'

export interface Picture {
  type: 'image/jpeg' | 'image/png'
  bytes: Buffer
}

/** At most 200 kB each, and half of them are thumbnails. */
const mostCached = 200
const caches = new WeakMap<Connection, Map<string, Promise<Picture | undefined>>>()

/**
 * Reads a picture that the venue uses. Any other hash is answered from the replica, and simultaneous requests share one
 * read, so that visitors cannot put load on the cluster.
 * @returns undefined if there is no such picture, or it is unreadable
 */
export async function readPicture(
  { connection, replica }: Uses<'connection' | 'replica'>,
  hash: string | undefined,
): Promise<Picture | undefined> {
  if (!hash || !picturesIn(settingOf(replica.state, 'branding')).has(hash)) return undefined
  const cache = caches.get(connection) ?? new Map<string, Promise<Picture | undefined>>()
  caches.set(connection, cache)
  const reading = cache.get(hash) ?? fromCluster(connection, hash)
  // A map keeps its order of insertion, so its first key is the least recently used.
  cache.delete(hash)
  cache.set(hash, reading)
  for (const oldest of cache.keys()) if (cache.size > mostCached) cache.delete(oldest)
  let picture: Picture | undefined
  try {
    picture = await reading
    return picture
  } finally {
    if (!picture) cache.delete(hash)
  }
}

/** For the staff's and the kiosk's pages, which have only their connection to the till. */
export async function pictureUrl(sources: Uses<'connection' | 'replica'>, hash: string) {
  const picture = await readPicture(sources, hash)
  return { url: picture && `data:${picture.type};base64,${picture.bytes.toString('base64')}` }
}

async function fromCluster(connection: Connection, hash: string): Promise<Picture | undefined> {
  const kv = await connection.get(keyspace.picture.key(hash))
  const stored = kv && keyspace.picture.decode(kv.value)
  return stored?.ok
    ? { type: stored.value.type, bytes: Buffer.from(stored.value.base64, 'base64') }
    : undefined
}
