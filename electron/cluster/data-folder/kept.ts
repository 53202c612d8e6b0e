import { readdir } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { z } from 'zod'
import { id, newId } from '#shared/base/ids'
import { clusterEvent } from '#shared/cluster/contract'
import { integrityCheckResult } from '#shared/cluster/integrity-check-contract'
import { provisionalCount } from '#shared/drawers/contract'
import { lastNumbers } from '#shared/drawers/last-numbers'
import { coded } from '#shared/languages/coded'
import { mailServer } from '#shared/mail/mail'
import { readJsonFile, writeJsonFile } from '../../platform/files/json-file'
import { mkdir, rm } from '../../platform/os/file-system'
import { invitedRecord } from '../etcd/gateway/invited-record'
import { DataFolderFailure } from './failure'

/**
 * The values that a terminal stores in its data folder for later starts, one file each. Unless noted otherwise, `read`
 * returns undefined if nothing is stored yet, and rejects with a SyntaxError or ZodError if the file is invalid.
 */
export function keptIn(dataDir: string) {
  const terminalId = keptValue(join(dataDir, 'terminal.json'), 'terminalId', id)
  const folderId = orNothing(keptValue(join(dataDir, 'folder.json'), 'folderId', id))
  return {
    /** The id this terminal was enrolled under, such as `T03`. */
    terminalId: {
      ...terminalId,
      /** @throws DataFolderFailure rather than silently taking a new id, which would orphan the old id's journal */
      read: () =>
        terminalId.read().catch(cause => {
          throw new DataFolderFailure(coded.start.identityUnreadable(join(dataDir, 'terminal.json')), {
            cause,
          })
        }),
    },
    /**
     * Identifies this folder regardless of the computer's name. The id is created on first use, so a computer cloned
     * before then becomes a separate till.
     */
    async folderId(): Promise<string> {
      const known = await folderId.read()
      if (known !== undefined) return known
      const drawn = newId()
      await folderId.write(drawn)
      return drawn
    },
    /**
     * If a default subfolder belongs to another venue's till, this maps it to the subfolder to use instead. It is checked
     * at every start.
     */
    tillFolders: orNothing(
      keptValue(join(dataDir, 'till-folders.json'), 'folders', z.record(z.string(), z.string())),
    ),
    /** The id of this terminal's last start. A copy of the folder contains the id of an earlier start. */
    lastLife: orNothing(keptValue(join(dataDir, 'life.json'), 'life', id)),
    /** The version of the application that last ran this folder's own cluster. */
    lastVersion: orNothing(keptValue(join(dataDir, 'version.json'), 'version', z.string())),
    /** A hash of the code that `--join` last used to join a venue. */
    joinedWith: orNothing(keptValue(join(dataDir, 'joined.json'), 'code', z.string())),
    /** The managers who are allowed to fail over or restore at this till while the cluster is unreachable. */
    managers: orNothing(
      keptValue(
        join(dataDir, 'managers.json'),
        'managers',
        z.array(z.object({ username: z.string(), passwordHash: z.string() })),
      ),
    ),
    /** The folder or URL where this till checks for updates. */
    updateSource: orNothing(keptValue(join(dataDir, 'update-source.json'), 'source', z.string().optional())),
    /** The mount point of the drive that holds this till's backup folder, used to detect when the drive is missing. */
    backupDrive: orNothing(
      keptValue(
        join(dataDir, 'backup-drive.json'),
        'drive',
        z.object({ folder: z.string(), mountPoint: z.string() }).optional(),
      ),
    ),
    /** The key that signs this terminal's tickets, as base64-encoded PKCS #8. It never leaves this folder. */
    ticketKey: keptValue(join(dataDir, 'ticket-key.json'), 'privateKey', z.string().min(1)),
    /** The mail server's password, and the server that it was entered for. The password never leaves this folder. */
    mailPassword: orNothing(
      keptValue(
        join(dataDir, 'mail-password.json'),
        'password',
        z.object({ server: mailServer, keptBy: z.enum(['system', 'file']), sealed: z.string() }).optional(),
      ),
    ),
    /** The Stripe key, and the account that it belongs to. The key never leaves this folder, except to go to Stripe. */
    stripeKey: orNothing(
      keptValue(
        join(dataDir, 'stripe-key.json'),
        'key',
        z
          .object({ accountId: z.string(), keptBy: z.enum(['system', 'file']), sealed: z.string() })
          .optional(),
      ),
    ),
    /** The cluster that was last compared with this terminal's journal. */
    clusterSeen: orNothing(keptValue(join(dataDir, 'cluster-seen.json'), 'clusterId', z.string())),
    /** The revision of the last erasure that was applied to this journal. */
    erasedFrom: (journal: 'sales' | 'changes') =>
      orNothing(keptValue(join(dataDir, `erased-from-${journal}.json`), 'revision', z.number())),
    /** The cluster's storage usage over recent days, as seen by this terminal. */
    fillings: keptValue(
      join(dataDir, 'fillings.json'),
      'fillings',
      z.array(z.looseObject({ at: z.number(), usedBytes: z.number() })),
    ),
    /** The history of the cluster and this terminal, and when the terminal was last known to be running. */
    diary: orNothing(
      keptRecord(
        join(dataDir, 'diary.json'),
        z.looseObject({
          events: z.array(clusterEvent),
          aliveAt: z.string(),
          isClosed: z.boolean(),
          quotaBytes: z.number().optional(),
        }),
      ),
    ),
    /** Drawer counts waiting to be sent to the cluster. If they are lost, the trays have to be recounted. */
    provisionalCounts: orNothing(
      keptValue(join(dataDir, 'counts.json'), 'counts', z.array(provisionalCount)),
    ),
    /** The highest shift, movement, Z report and settlement numbers that this terminal has seen. */
    givenNumbers: orNothing(keptValue(join(dataDir, 'numbers.json'), 'numbers', lastNumbers)),
    /** Audit records waiting to be written to the cluster. */
    waitingRecords: keptEach(
      join(dataDir, 'waiting-records'),
      z.looseObject({ actor: z.string(), subject: z.string(), action: z.string() }),
    ),
    /** The result of the last integrity check. */
    proof: keptValue(join(dataDir, 'proof.json'), 'result', integrityCheckResult),
    /** The last summary that this terminal wrote, and where it was saved. The day is counted from 1970-01-01. */
    summary: orNothing(
      keptRecord(
        join(dataDir, 'summaries.json'),
        z.looseObject({ folder: z.string(), day: z.number().int() }),
      ),
    ),
    /** The browser host's last port, and the token that a page needs to connect to it. */
    browserHost: orNothing(
      keptRecord(
        join(dataDir, 'browser-host.json'),
        z.looseObject({
          port: z.number().int().min(1).max(65_535),
          // Optional, because release 0.1.0 generated a new token at each start.
          token: z.string().min(32).optional(),
        }),
      ),
    ),
    /**
     * The tills on other computers that use this till's cluster. The file also contains the certificate authority's key,
     * and anyone who has that key can grant access to any client.
     */
    invited: keptRecord(join(dataDir, 'invited.json'), invitedRecord),
  }
}

const versioned = z.looseObject({ v: z.literal(1) })

/** A file that only the owner can read. */
function keptRecord<Shape extends z.ZodObject>(path: string, shape: Shape) {
  const record = versioned.and(shape)
  return {
    read: (): Promise<z.infer<Shape> | undefined> => readJsonFile(path, record),
    write: (value: z.input<Shape>): Promise<void> => writeJsonFile(path, { ...value, v: 1 }),
  }
}

/** A single value, stored under `field` in a `keptRecord` file. */
function keptValue<Shape extends z.ZodType>(path: string, field: string, shape: Shape) {
  const record = keptRecord(path, z.looseObject({ [field]: shape }))
  return {
    read: async () => (await record.read())?.[field] as z.infer<Shape> | undefined,
    write: (value: z.input<Shape>) => record.write({ [field]: value }),
  }
}

/** A folder with one `keptValue` file for each id. */
function keptEach<Shape extends z.ZodType>(folder: string, shape: Shape) {
  const pathOf = (id: string) => join(folder, `${id}.json`)
  const fileOf = (id: string) => keptValue(pathOf(id), 'value', shape)
  return {
    read: (id: string) => fileOf(id).read(),
    async ids() {
      const names = await readdir(folder).catch(() => [])
      return names.filter(name => name.endsWith('.json')).map(name => basename(name, '.json'))
    },
    async write(id: string, value: z.input<Shape>) {
      await mkdir(folder, { recursive: true })
      await fileOf(id).write(value)
    },
    remove: (id: string) => rm(pathOf(id), { force: true }),
  }
}

/** Treats an unreadable file as missing. Use this where losing the value only means repeating a check or a write. */
function orNothing<T, Kept extends { read(): Promise<T | undefined> }>(kept: Kept): Kept {
  return { ...kept, read: () => kept.read().catch(() => undefined) }
}
