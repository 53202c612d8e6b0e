import { z } from 'zod'
import { backupFolder } from '#shared/domain/backups'
import { cardDeviceKind } from '#shared/domain/card-device'
import { instant } from '#shared/domain/event'
import { id, nameId } from '#shared/domain/ids'
import { lostSale } from '#shared/domain/lost-sale'
import { amountMinor } from '#shared/domain/money'
import { printerSettings } from '#shared/domain/printer'
import { summaryFolder } from '#shared/domain/summaries'
import { aggregate } from './aggregate'
import { shortOrder, storedOrder } from './inventory'
import { risesWithHouse } from './level'

/** A till that was once enrolled; its id is never given again. `folder` tells a cloned data folder from the real one. */
export const terminal = aggregate(
  'terminal',
  ['terminalId'],
  z.looseObject({
    terminalId: id,
    name: z.string().max(80),
    enrolledAt: instant,
    folder: z.string(),
    /** Tells apart tills whose computers share a name. Absent for a till on the cluster of its own computer. */
    folderId: id.optional(),
    /** The public keys its tickets were ever signed with: all that a door needs (services/paper/code/signature.ts). */
    ticketKeys: z
      .array(
        z.looseObject({
          publicKey: z.string().max(80),
          since: instant,
          revokedAt: instant.optional(),
          revokedBy: nameId.optional(),
          reason: z.string().max(300).optional(),
        }),
      )
      .optional(),
    /** `manual` unless said. */
    cardDevice: cardDeviceKind.optional(),
    printer: printerSettings.optional(),
    /** Absent: it writes none. */
    summaryFolder: summaryFolder.optional(),
    /** Absent: the data folder's own, and an embedded cluster is backed up there. */
    backupFolder: backupFolder.optional(),
    /**
     * The cluster that its journal was last compared with; empty while it is to do that again. Absent: nobody waits for it,
     * since it never did, or since an admin said that it will not come back.
     */
    comparedWith: z.string().optional(),
  }),
  risesWithHouse,
)
export type StoredTerminal = ReturnType<typeof terminal.read>

/** A running till, on a lease. Rewritten every few seconds: its `clock`, and the heartbeat of everybody's watch. */
export const presence = aggregate(
  'presence',
  ['terminalId'],
  z.looseObject({
    terminalId: id,
    folder: z.string(),
    /** Which start of it: what runs from a copy of its folder knows another one. Absent for older ones. */
    life: id.optional(),
    /** The nodes of the cluster run with it, and end with it. */
    runsNodes: z.boolean().optional(),
    /** Of the application. Releases up to 0.3.0 do not say it. */
    version: z.string().optional(),
    /** The highest level of a house that it knows; 1 unless said. */
    level: z.number().int().optional(),
    clock: instant,
    beat: z.number().int().min(0),
  }),
)
export type StoredPresence = ReturnType<typeof presence.read>

/** What is being done with the cluster, and by whom: one thing at a time. On a lease. */
export const task = aggregate(
  'task',
  ['of'],
  z.looseObject({ terminalId: id, username: nameId, task: z.string(), since: instant }),
)
export type RunningTask = ReturnType<typeof task.read>

/** A question to every running till: what do you show at the revision that writes this? On a lease. */
export const proof = aggregate('proof', ['proofId'], z.looseObject({ proofId: id }))

const count = z.number().int().min(0)

/** A till's answer, on the same lease. */
export const shown = aggregate(
  'shown',
  ['proofId', 'terminalId'],
  z.looseObject({
    proofId: id,
    terminalId: id,
    /** By event and area: how many places are held, reserved, sold and blocked. Areas without any are left out. */
    taken: z.record(z.string(), z.record(z.string(), z.tuple([count, count, count, count]))),
  }),
)
export type StoredShown = ReturnType<typeof shown.read>

export const shift = aggregate(
  'shift',
  ['terminalId', 'shiftId'],
  z.looseObject({
    shiftId: id,
    terminalId: id,
    seller: nameId,
    openedAt: instant,
    closedAt: instant.optional(),
    floatMinor: amountMinor,
    countedMinor: amountMinor.optional(),
  }),
)

/**
 * What a cluster has forgotten, as the journals of terminals remember it. An order that is gone stands here under the
 * terminal that made it, and can be brought back. After a step that is gone, `order` is what the order was by it.
 */
export const lost = aggregate(
  'lost',
  ['terminalId', 'lostId'],
  lostSale.extend({
    order: storedOrder.optional(),
    /** Its places are kept from sale: their claims name it, and whoever writes one of them writes this record, too. */
    keepsPlaces: z.boolean().optional(),
  }),
  { shorten: value => ({ ...value, ...(value.order && { order: shortOrder(value.order) }) }) },
)
export type StoredLostSale = ReturnType<typeof lost.read>

/** Who did what to whom. `hash` covers the record and the hash before it, so that a missing one is seen. */
export const audit = aggregate(
  'audit',
  ['terminalId', 'n'],
  z.looseObject({
    n: z.number().int().min(1),
    terminalId: id,
    at: instant,
    actor: z.string(),
    action: z.string(),
    subject: z.string(),
    detail: z.record(z.string(), z.unknown()),
    /** The last numbers that its terminal had given, this step's among them. */
    numbers: z
      .looseObject({ order: z.number(), receipt: z.number(), invoice: z.number().optional() })
      .optional(),
    previousHash: z.string(),
    hash: z.string(),
  }),
)
export type AuditRecord = ReturnType<typeof audit.read>

/**
 * An administrative step that was carried out: what tells it from its repetition, however long ago it was.
 * Written with what it did, and only where absent; `n` is its audit record.
 */
export const step = aggregate(
  'step',
  ['operationId'],
  z.looseObject({ terminalId: id, n: z.number().int().min(1) }),
)
