import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { instant } from '../events/event'
import { type ImportEntry, entriesShape, kinds } from './entries'
import { type ImportOutcome, fateTraits } from './fates'
import { staying } from './staying'
import { shopContract, shopRecord } from './ticketcd'
import { venueTerms } from './venue-terms'

/** So many entries go in one call. */
export const partAtMost = 1_000

const fate = z.enum(Object.keys(fateTraits) as ImportOutcome[])

export const importRecord = z.looseObject({
  importId: id,
  kind: z.enum([...kinds, 'other']),
  fileName: z.string().max(200),
  at: instant,
  by: nameId,
  made: z.number().int(),
  changed: z.number().int(),
  /** How many records stayed when it was taken back. */
  stayed: z.number().int().optional(),
  /** The highest number that an imported order had then. Taking back frees no number. */
  lastOrder: z.number().int().optional(),
  /** An import that was stopped stays `begun`. */
  state: z.enum(['begun', 'done', 'taken-back', 'other']),
})
export type ImportRecord = z.infer<typeof importRecord>

/** Why the venue cannot take the entry `n`. `ticket` counts its tickets; `other` is whoever has that place or barcode. */
const refusedEntry = z.object({
  n: z.number(),
  reason: z.enum([
    'seat-taken',
    'seat-held',
    'in-basket',
    'code-taken',
    'which-tickets',
    'full',
    'no-places',
    'called-off',
    'currency',
  ]),
  ticket: z.number(),
  other: z.string(),
})
export type RefusedEntry = z.infer<typeof refusedEntry>

/** A trial lists so many entries of one fate. */
export const listedAtMost = 200

/** Only the till makes these entries, from records that need not fit the limits of a file. */
const ofVenue = z.custom<ImportEntry>()

/** What the venue says of entries. Only a trial has `unlisted`, and `here` for entries that would be written. */
const verdicts = z.looseObject({
  fates: z.array(fate),
  refused: z.array(refusedEntry),
  /**
   * What the venue has now, for the first entries that differ from it. It takes only a part of some: `after` is what it
   * then has.
   */
  here: z.array(z.object({ n: z.number(), entry: ofVenue, after: ofVenue.optional() })),
  /** The prices that the venue gives the tickets of entries which leave them open. */
  priced: z.array(z.object({ n: z.number(), prices: z.array(z.number()) })),
  /** The price type that each of a file's names for a price stands for, where that is called otherwise. */
  takenAs: z.record(z.string(), z.string()),
  /** The tickets of earlier files that a later one, or an agency's final list, lacks. */
  unlisted: z.array(ofVenue),
})
export type Verdicts = z.infer<typeof verdicts>

/** What taking an import back comes to. */
const undone = z.looseObject({
  undone: z.number(),
  /** Of these rows, those that are only set back to what they were. */
  restored: z.number(),
  /** Beside them, the orders and cards that were kept only because they are no longer valid. */
  forgotten: z.number(),
})
export type Undone = z.infer<typeof undone>

const ofAgency = z.strictObject({ operationId: id, agency: nameId, eventId: id })

/** What an agency has of one performance. */
const quota = z.looseObject({
  agency: z.string(),
  eventId: id,
  held: z.number(),
  sold: z.number(),
  /** What its lists say that it took. */
  owesMinor: z.number(),
  /** Of `sold`, those that the venue has refunded with its own money. */
  refundedHere: z.number().optional(),
  /** What it has yet to refund to guests, because the performance was called off. */
  dueMinor: z.number().optional(),
  /** Beside that: the numbers of its orders that were exchanged to or from this performance, which it may not know. */
  exchanged: z.array(z.string()).optional(),
  isFinal: z.boolean(),
  isCancelled: z.boolean().optional(),
  /** The quota is sold out, and a place goes back to it if a list cancels its ticket. */
  hasLent: z.boolean().optional(),
})
export type Quota = z.infer<typeof quota>

/** One order of an agency, for one performance. `listed` is what its lists say, and `refunded` what it has refunded since. */
const statementRow = z.looseObject({
  eventId: id,
  number: z.string(),
  oldNumber: z.string().optional(),
  codes: z.array(z.string()),
  listed: z.number(),
  listedMinor: z.number(),
  refunded: z.number(),
  refundedMinor: z.number(),
  /** Tickets that the venue has refunded with its own money. The agency still owes them. */
  refundedHere: z.number(),
})
export type StatementRow = z.infer<typeof statementRow>

export const importsContract = {
  /** The imports so far, the newest first. */
  list: reads('manager')
    .input(z.strictObject({}))
    .output(
      z.looseObject({
        imports: z.array(importRecord),
        shops: z.array(shopRecord).optional(),
        house: venueTerms,
      }),
    ),
  /**
   * Brings in the next part of a file, or only tries it. What the venue has already is not written twice, so a part may
   * be sent again. Refused with `EDITED_MEANWHILE` if another till imports the same kind.
   */
  bring: writes('manager')
    .input(
      z.strictObject({
        importId: id,
        fileName: importRecord.shape.fileName,
        isTrial: z.boolean(),
        isLast: z.boolean(),
        /** These rows were refused, and others have moved since. Only a till that still knows the rest of the file takes them. */
        isAgain: z.boolean().optional(),
        /** The performances that the whole file has tickets for. */
        eventIds: z.array(id).optional(),
        part: entriesShape(partAtMost),
      }),
    )
    .output(verdicts)
    .errors(refusing('EDITED_MEANWHILE', 'NOT_FOUND', 'LIMIT_EXCEEDED')),
  /** Removes what an import made, and undoes what it changed. `stay` names what was used or changed since. A trial only counts. */
  takeBack: writes('manager')
    .input(z.strictObject({ importId: id, isTrial: z.boolean().optional() }))
    .output(undone.extend({ stay: z.array(staying) }))
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE')),
  /** All that the venue has of a kind. */
  all: writes('manager')
    .input(z.strictObject({ kind: z.enum(kinds) }))
    .output(entriesShape(Number.MAX_SAFE_INTEGER)),

  ...shopContract,

  quotas: reads('manager')
    .input(z.strictObject({}))
    .output(z.looseObject({ quotas: z.array(quota) })),
  /** The places that an agency holds, of all coming performances. From now on its final lists are awaited. */
  handOutQuota: writes('manager')
    .input(z.strictObject({ agency: nameId }))
    .output(entriesShape(Number.MAX_SAFE_INTEGER)),
  /** What an agency owes, order by order. The sums of its `quotas` are those of these rows. */
  statement: reads('manager')
    .input(z.strictObject({ agency: nameId }))
    .output(z.looseObject({ rows: z.array(statementRow) })),
  /** Puts on sale what is left of a quota. */
  takeQuotaBack: writes('manager')
    .input(ofAgency)
    .output(z.looseObject({}))
    .errors(refusing('NOT_BLOCKED', 'EDITED_MEANWHILE')),
  /** Books that the agency has refunded all that was due from it for a performance. */
  agencyRefunded: writes('manager')
    .input(ofAgency.extend({ operationId: id.max(40) }))
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND', 'DISK_FAILED')),
  setFinalList: writes('manager')
    .input(ofAgency.extend({ isFinal: z.boolean() }))
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE')),
}
