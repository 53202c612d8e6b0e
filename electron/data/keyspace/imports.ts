import { z } from 'zod'
import { id } from '#shared/base/ids'
import { currency } from '#shared/base/money'
import { instant } from '#shared/events/event'
import { brought } from '#shared/imports/brought'
import { importRecord } from '#shared/imports/contract'
import { aggregate } from './aggregate'

/** One import of TickETCD's data. Each of its transactions compares and writes this key. */
export const importRun = aggregate(
  'import',
  ['importId'],
  z.looseObject({
    /** An id such as `TCD1`. It is used instead of a till id in the import's orders, sequences and audit trail. */
    importId: id,
    /** Identifies the file regardless of its format. Passwords are not included. */
    fingerprint: z.string(),
    state: z.enum(['writing', 'done', 'taking-back', 'taken-back', 'other']),
    startedAt: instant,
    /** Settings that the file does not contain. A resumed import reuses them. */
    terms: z.looseObject({
      venueId: id,
      timeZone: z.string(),
      currency,
      dates: z.string().optional(),
      priceType: id,
      priceName: z.string(),
    }),
    /** The revisions of all the import's transactions except the last. Keys created at these revisions belong to the import. */
    revisions: z.array(z.number().int()),
    /** Which run of the command last wrote this key. After a lost response, this shows whether the transaction was applied. */
    runId: id,
  }),
  {
    kept: false,
    person: 'nobody',
    secrets: [],
    repeats: ['importId'],
    training: 'none',
    comesBack: 'with-trail',
    since: '0.10.0',
  },
)
export type StoredImport = ReturnType<typeof importRun.read>

/** One import of a list. Each of its transactions writes this key, and imported records refer to it in `brought`. */
export const listImport = aggregate('list-import', ['kind', 'importId'], importRecord, {
  kept: false,
  person: 'nobody',
  secrets: [],
  repeats: ['importId'],
  training: 'none',
  comesBack: 'alone',
  since: '0.11.0',
})

/** Finds an imported order by its number, its old number or an old barcode. `code` is a hash of that text in lower case. */
export const oldCode = aggregate('old-code', ['code', 'orderId'], z.looseObject({}), {
  kept: false,
  person: 'nobody',
  secrets: [],
  repeats: [],
  training: 'none',
  comesBack: 'with-trail',
  since: '0.11.0',
})

/** Records an agency's allocation. The record outlives the allocation, so that the agency's final list is still expected. */
export const agencyList = aggregate(
  'agency-list',
  ['eventId', 'agency'],
  z.looseObject({ eventId: id, agency: z.string(), isFinal: z.boolean(), brought: brought.optional() }),
  {
    kept: true,
    person: 'nobody',
    secrets: [],
    repeats: ['eventId', 'agency'],
    training: 'none',
    comesBack: 'alone',
    since: '0.11.0',
  },
)
