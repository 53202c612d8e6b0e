import { X509Certificate } from 'node:crypto'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { bulkhead } from 'cockatiel'
import { z } from 'zod'
import { readJsonFile, writeJsonFile } from '../../platform/files/json-file'
import { mkdir } from '../../platform/os/file-system'
import type { KeyPair } from '../etcd/certificates'
import { roster } from './rules/roster'
import { reached } from './rules/word'

/** `house.json`: a computer's persistent record of its venue. */
const venueRecord = z.looseObject({
  v: z.literal(1),
  roll: roster,
  reached,
  lastHeard: z.record(z.string(), z.object({ address: z.string(), at: z.string().optional() })),
  lastRun: z.object({ at: z.number(), isClean: z.boolean() }).optional(),
  /** When this computer's node last had a leader. */
  ledAt: z.string().optional(),
  /** The name of the embedded node that the node agent takes over from its application. */
  adopts: z.string().optional(),
  /** The record of a failover or restore, kept until it is handed to the till. */
  owes: z.unknown().optional(),
})
export type VenueRecord = z.infer<typeof venueRecord>

const keyRecord = z.object({ v: z.literal(1), certificate: z.string(), key: z.string() })

/** A computer's key. Its fingerprint is the computer's id. */
export interface Identity extends KeyPair {
  id: string
}

export const idOf = ({ fingerprint256 }: { fingerprint256: string }): string =>
  fingerprint256.replaceAll(':', '').toLowerCase()

/** Reads the key from a node agent's folder, or generates one. */
export async function identityIn(folder: string): Promise<Identity> {
  const path = join(folder, 'key.json')
  let pair: KeyPair | undefined = await readJsonFile(path, keyRecord)
  if (!pair) {
    pair = await (await import('../etcd/certificates')).makeOwnCertificate()
    await mkdir(folder, { recursive: true, mode: 0o700 })
    await writeJsonFile(path, { v: 1, ...pair })
  }
  return { ...pair, id: idOf(new X509Certificate(pair.certificate)) }
}

const pathIn = (folder: string) => join(folder, 'house.json')

export const readRecord = (folder: string) => readJsonFile(pathIn(folder), venueRecord)

export const writeRecord = (folder: string, record: VenueRecord) => writeJsonFile(pathIn(folder), record)

export type AgentMemory = ReturnType<typeof remember>

/** Changes to a node agent's record apply before they are saved, so that a full disk cannot stop a node from stepping down. */
export function remember(folder: string, read: VenueRecord) {
  const queue = bulkhead(1, Number.MAX_SAFE_INTEGER)
  const listeners: ((before: VenueRecord['roll']) => void)[] = []
  let [now, saved] = [read, read]

  function set(changes: Partial<VenueRecord>): void {
    const before = now.roll
    now = { ...now, ...changes }
    if (!isDeepStrictEqual(before, now.roll)) for (const listener of listeners) listener(before)
  }
  async function write(record: VenueRecord): Promise<void> {
    if (!isDeepStrictEqual(record, saved)) await writeRecord(folder, record)
    saved = record
  }
  return {
    get now() {
      return now
    },
    set,
    save: () => queue.execute(() => write(now)),
    /** Use this for a change that must not be visible until it is on disk. */
    commit: (edit: (record: VenueRecord) => Partial<VenueRecord>) =>
      queue.execute(async () => {
        await write({ ...now, ...edit(now) })
        set(edit(now))
      }),
    onRoll: (listener: (typeof listeners)[number]) => void listeners.push(listener),
  }
}
