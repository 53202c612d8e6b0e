import { z } from 'zod'
import { serverSettings } from '#shared/api/venue-server'
import { backupFolder } from '#shared/backups/backups'
import { lostSale } from '#shared/backups/lost-sale'
import { id, nameId } from '#shared/base/ids'
import { answeredDeviceKind } from '#shared/cards/card-device'
import { cardTerminalSettings } from '#shared/cards/card-terminal'
import { doubtedDays, skippedPapers } from '#shared/drawers/last-numbers'
import { posting } from '#shared/drawers/posting'
import { instant } from '#shared/events/event'
import { storedPrinter } from '#shared/paper/printer'
import { systemPrinterSettings } from '#shared/paper/system-printer'
import { summaryFolder } from '#shared/reports/summaries'
import { aggregate } from './aggregate'
import { risesWithVenue } from './format-versions'
import { shortOrder, storedOrder } from './inventory'

/**
 * A till that was once enrolled; its id is never given again. `folder` tells a cloned data folder from the real one.
 */
export const terminal = aggregate(
  'terminal',
  ['terminalId'],
  z.looseObject({
    terminalId: id,
    name: z.string().max(80),
    enrolledAt: instant,
    /** The highest venue level that the till knew when it was enrolled. Absent before release 0.9.0. */
    firstLevel: z.number().int().optional(),
    folder: z.string(),
    /** Tells apart tills whose computers share a name. Absent for a till on the cluster of its own computer. */
    folderId: id.optional(),
    /** For an unattended terminal: the till in whose process it runs. It has no presence of its own. */
    hostedBy: id.optional(),
    /** The public keys its tickets were ever signed with: all that a door needs (services/codes/tickets/signature.ts). */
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
    /** Default: `manual`. */
    cardDevice: answeredDeviceKind.optional(),
    /** The card terminal that the till drives. Read both fields with `cardDeviceOf`. */
    cardTerminal: cardTerminalSettings.optional(),
    /** The roll printer that the till drives itself. */
    printer: storedPrinter.optional(),
    /** Takes over the tickets from `printer`, and perhaps the receipts. Releases before 0.11.0 ignore it. */
    systemPrinter: systemPrinterSettings.optional(),
    /** Absent: the till writes no summaries. */
    summaryFolder: summaryFolder.optional(),
    /** Absent: an embedded cluster is backed up into the data folder. */
    backupFolder: backupFolder.optional(),
    /** Absent: the venue's server is off at this till. */
    server: serverSettings.loose().optional(),
    /**
     * The cluster that the till last compared its journal with; empty while it must compare again. Absent if nobody
     * waits for this till: it has never compared, or an admin said that it will not come back.
     */
    comparedWith: z.string().optional(),
    /** The restore epoch, or without one the cluster, in which the last numbers were read from paper in place of its journal. */
    paperReadIn: z.string().optional(),
    /** It was given up before that. */
    isPaperDue: z.boolean().optional(),
    /** It was given up, and no admin has said yet that its papers are entered again. */
    isReentryDue: z.boolean().optional(),
    /** Noted when the numbers were read: the last shift that the cluster had, and the days that may lack something. */
    gap: z.looseObject({ lastShift: z.number().int(), days: doubtedDays }).optional(),
    /** The restored cluster that the till joined, until it is told whether a lost till has printed under its id. */
    ownPaperDueIn: z.string().optional(),
    skippedPapers: skippedPapers.optional(),
  }),
  {
    kept: true,
    person: 'nobody',
    secrets: [],
    repeats: ['terminalId'],
    training: 'none',
    comesBack: 'newest',
    ...risesWithVenue,
  },
)
export type StoredTerminal = ReturnType<typeof terminal.read>

/**
 * A running till, on a lease. Rewritten every few seconds, to publish its `clock` and as a heartbeat for all watches.
 */
export const presence = aggregate(
  'presence',
  ['terminalId'],
  z.looseObject({
    terminalId: id,
    folder: z.string(),
    /**
     * Identifies this start of the till. A till run from a copy of the folder knows a different id. Older releases omit
     * it.
     */
    life: id.optional(),
    /** This till runs the cluster's nodes, which end when it does. */
    runsNodes: z.boolean().optional(),
    /** The application's version. Releases up to 0.3.0 omit it. */
    version: z.string().optional(),
    /** The highest venue level that the till knows. Default: 1. */
    level: z.number().int().optional(),
    /** This till can deliver the venue's notifications. */
    notifies: z.boolean().optional(),
    clock: instant,
    beat: z.number().int().min(0),
  }),
  {
    kept: true,
    person: 'nobody',
    secrets: [],
    repeats: ['terminalId'],
    training: 'none',
    comesBack: 'never',
    onLease: true,
  },
)
export type StoredPresence = ReturnType<typeof presence.read>

/** What is being done with the cluster, and by whom: one thing at a time. On a lease. */
export const task = aggregate(
  'task',
  ['of'],
  z.looseObject({ terminalId: id, username: nameId, task: z.string(), since: instant }),
  {
    kept: false,
    person: 'nobody',
    secrets: [],
    repeats: [],
    training: 'none',
    comesBack: 'never',
    onLease: true,
  },
)
export type RunningTask = ReturnType<typeof task.read>

/** A question to every running till: what do you show at the revision that writes this? On a lease. */
export const proof = aggregate('proof', ['proofId'], z.looseObject({ proofId: id }), {
  kept: false,
  person: 'nobody',
  secrets: [],
  repeats: ['proofId'],
  training: 'none',
  comesBack: 'never',
  onLease: true,
})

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
    /** `taken` may lack shelved events that began up to this time. */
    unloadedUntil: instant.optional(),
  }),
  {
    kept: false,
    person: 'nobody',
    secrets: [],
    repeats: ['proofId', 'terminalId'],
    training: 'none',
    comesBack: 'never',
    onLease: true,
  },
)
export type StoredShown = ReturnType<typeof shown.read>

/**
 * A sale or step that the cluster has forgotten and a terminal's journal remembers. A lost order is stored under the
 * terminal that made it, and can be brought back. For a lost step, `order` is the order's state after that step.
 */
export const lost = aggregate(
  'lost',
  ['terminalId', 'lostId'],
  lostSale.extend({
    order: storedOrder.optional(),
    /** The sale's places are blocked. Their claims name this record, and every write to them also writes it. */
    keepsPlaces: z.boolean().optional(),
  }),
  {
    kept: true,
    person: 'by-own-rule',
    secrets: [],
    repeats: [],
    training: 'none',
    comesBack: 'with-trail',
    shorten: value => ({ ...value, ...(value.order && { order: shortOrder(value.order) }) }),
  },
)
export type StoredLostSale = ReturnType<typeof lost.read>

/** Who did what to whom. */
export const deed = z.looseObject({
  terminalId: id,
  at: instant,
  actor: z.string(),
  action: z.string(),
  subject: z.string(),
  detail: z.record(z.string(), z.unknown()),
})
export type AuditedAction = z.infer<typeof deed>

/** A deed in its terminal's trail. `hash` covers the record and the hash before it, so that a missing one is seen. */
export const audit = aggregate(
  'audit',
  ['terminalId', 'n'],
  z.looseObject({
    n: z.number().int().min(1),
    ...deed.shape,
    /** The last numbers that the terminal had issued, including those of this step. */
    numbers: z
      .looseObject({ order: z.number(), receipt: z.number(), invoice: z.number().optional() })
      .optional(),
    /** What a sale, or a step on an order, did to the books. */
    posting: posting.optional(),
    /** The version of the application that wrote the record. */
    version: z.string().optional(),
    previousHash: z.string(),
    hash: z.string(),
  }),
  {
    kept: false,
    person: 'nobody',
    secrets: [],
    repeats: ['terminalId', 'n'],
    training: 'none',
    comesBack: 'trail',
    digits: 10,
  },
)
export type AuditRecord = ReturnType<typeof audit.read>

/**
 * Marks an administrative step as done, so that a repetition is recognised however late it comes. Written together with
 * the step's changes, and only if absent; `n` is the number of its audit record.
 */
export const step = aggregate(
  'step',
  ['operationId'],
  z.looseObject({ terminalId: id, n: z.number().int().min(1) }),
  { kept: false, person: 'nobody', secrets: [], repeats: [], training: 'none', comesBack: 'trail' },
)
