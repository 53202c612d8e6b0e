import { z } from 'zod'
import { serverSettings } from '#shared/api/venue-server'
import { backupFolder } from '#shared/backups/backups'
import { lostSale } from '#shared/backups/lost-sale'
import { id, nameId } from '#shared/base/ids'
import { answeredDeviceKind } from '#shared/cards/card-device'
import { cardTerminalSettings, readerSettings } from '#shared/cards/card-terminal'
import { doubtedDays, skippedPapers } from '#shared/drawers/last-numbers'
import { posting } from '#shared/drawers/posting'
import { instant } from '#shared/events/event'
import { storedPrinter } from '#shared/paper/printer'
import { systemPrinterSettings } from '#shared/paper/system-printer'
import { summaryFolder } from '#shared/reports/summaries'
import { aggregate } from './aggregate'
import { risesWithVenue } from './format-versions'
import { shortOrder, storedOrder } from './inventory'

/** A till that has been enrolled. Its id is never reused. `folder` distinguishes a cloned data folder from the original. */
export const terminal = aggregate(
  'terminal',
  ['terminalId'],
  z.looseObject({
    terminalId: id,
    name: z.string().max(80),
    enrolledAt: instant,
    /** The highest format version that the till supported when it was enrolled. Absent before release 0.9.0. */
    firstLevel: z.number().int().optional(),
    folder: z.string(),
    /** Distinguishes tills whose computers share a name. Absent for a till that uses its own computer's cluster. */
    folderId: id.optional(),
    /** For an unattended terminal, the till whose process it runs in. An unattended terminal has no presence key of its own. */
    hostedBy: id.optional(),
    /**
     * Every public key that has been used for the till's ticket signatures. The door needs nothing else to verify them
     * (services/codes/tickets/signature.ts).
     */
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
    /**
     * The staff who have signed in here. Each signed the till's ticket key with `userKey`, which is derived from the
     * password that has this `mark` (`passwordMark`). A second cluster of the venue trusts the till for that reason.
     */
    vouches: z
      .array(
        z.looseObject({ username: nameId, mark: z.string(), userKey: z.string(), signature: z.string() }),
      )
      .optional(),
    /** Default: `manual`. */
    cardDevice: answeredDeviceKind.optional(),
    /** The card terminal that the till controls. Use `cardDeviceOf` to read this field and `cardDevice`. */
    cardTerminal: cardTerminalSettings.optional(),
    /** Takes the place of `cardTerminal`. Stored from format version 6. */
    stripeReader: readerSettings.optional(),
    /** The roll printer that the till controls directly. */
    printer: storedPrinter.optional(),
    /** Prints the tickets, and optionally the receipts, instead of `printer`. Releases before 0.11.0 ignore it. */
    systemPrinter: systemPrinterSettings.optional(),
    /** If absent, the till writes no summaries. */
    summaryFolder: summaryFolder.optional(),
    /** If absent, an embedded cluster is backed up to the data folder. */
    backupFolder: backupFolder.optional(),
    /** If absent, the venue's server is turned off on this till. */
    server: serverSettings.loose().optional(),
    /**
     * The cluster that the till last compared its journal with, or empty if the till must compare again. Absent if the
     * venue is not waiting for this till: either the till has never compared its journal, or an admin has written the
     * till off.
     */
    comparedWith: z.string().optional(),
    /** When the access of the till's computer was revoked. Cleared when the till is invited again and compares its journal. */
    revokedAt: instant.optional(),
    /**
     * The restore epoch in which the till's last numbers were read from printed documents instead of its journal. If
     * there is no epoch, this identifies the cluster.
     */
    paperReadIn: z.string().optional(),
    /** The till was written off before its last numbers were read from printed documents. */
    isPaperDue: z.boolean().optional(),
    /** The till was written off, and no admin has confirmed yet that its printed documents have been re-entered. */
    isReentryDue: z.boolean().optional(),
    /** Recorded when the numbers were read: the last shift that the cluster had, and the days that may be incomplete. */
    gap: z.looseObject({ lastShift: z.number().int(), days: doubtedDays }).optional(),
    /** The restored cluster that the till joined. Cleared once it is known whether a lost till printed under the same id. */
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
 * A running till. The key is on a lease, and is rewritten every few seconds to publish the till's `clock` and to act as a
 * heartbeat for all watches.
 */
export const presence = aggregate(
  'presence',
  ['terminalId'],
  z.looseObject({
    terminalId: id,
    folder: z.string(),
    /** Identifies this run of the till. A till started from a copy of the folder has a different id. Older releases omit it. */
    life: id.optional(),
    /** This till runs the cluster's nodes, which stop when it exits. */
    runsNodes: z.boolean().optional(),
    /** The application's version. Releases up to 0.3.0 omit it. */
    version: z.string().optional(),
    /** The highest format version that the till supports. Default: 1. */
    level: z.number().int().optional(),
    /** This till can deliver the venue's notifications. */
    notifies: z.boolean().optional(),
    /** The computer's own clock, uncorrected. */
    clock: instant,
    /** What the till adds to `clock` for its timestamps, if its computer has been outvoted. */
    offsetMs: z.number().int().optional(),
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

/** The cluster task in progress and who started it. Only one runs at a time. The key is on a lease. */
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

/** Asks every running till what it displays as of the revision at which this key was written. The key is on a lease. */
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
    /** The numbers of held, reserved, sold and blocked places, by event and area. Areas with none are omitted. */
    taken: z.record(z.string(), z.record(z.string(), z.tuple([count, count, count, count]))),
    /** `taken` may omit shelved events that started at or before this time. */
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
 * A sale or step that the cluster has lost but a terminal's journal still records. A lost order is stored under the
 * terminal that created it, and can be recovered. For a lost step, `order` is the order's state after that step.
 */
export const lost = aggregate(
  'lost',
  ['terminalId', 'lostId'],
  lostSale.extend({
    order: storedOrder.optional(),
    /** The sale's places are blocked. Their claims refer to this record, and every write to a claim also writes the record. */
    keepsPlaces: z.boolean().optional(),
    /** The posting of a recovered sale whose shift was not open. It is booked if the shift is recovered too. */
    unposted: z.looseObject({ operationId: id, posting }).optional(),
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

/** An action in a terminal's audit trail. `hash` covers the record and the previous hash, so that gaps are detected. */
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
    /** The accounting effect of a sale, or of a step on an order. */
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
 * Marks an administrative step as done, so that a retry is recognised however late it arrives. The key is written
 * together with the step's changes, and only if it does not exist. `n` is the number of the step's audit record.
 */
export const step = aggregate(
  'step',
  ['operationId'],
  z.looseObject({ terminalId: id, n: z.number().int().min(1) }),
  { kept: false, person: 'nobody', secrets: [], repeats: [], training: 'none', comesBack: 'trail' },
)
