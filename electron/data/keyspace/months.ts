import { gunzipSync, gzipSync } from 'node:zlib'
import { z } from 'zod'
import { nameId } from '#shared/base/ids'
import { instant } from '#shared/events/event'
import { month } from '#shared/reports/months'
import { value } from '#shared/reports/value'
import { aggregate } from './aggregate'
import { formatVersions } from './format-versions'

const book = z.looseObject({
  report: z.enum(['bookings', 'journal']),
  currency: z.string(),
  rows: z.array(z.array(value)),
})

/** Text that cannot be unpacked is returned unchanged, and so fails validation. */
function unpacked(stored: unknown): unknown {
  try {
    return typeof stored === 'string'
      ? JSON.parse(gunzipSync(Buffer.from(stored, 'base64')).toString())
      : stored
  } catch {
    return stored
  }
}

/** A month closed for the accountant. Its lines are packed so that they fit in one request even for a large venue. */
export const closedMonth = aggregate(
  'month',
  ['month'],
  z.looseObject({ month, at: instant, by: nameId, books: z.preprocess(unpacked, z.array(book)) }),
  {
    kept: false,
    person: 'nobody',
    secrets: [],
    repeats: ['month'],
    training: 'none',
    comesBack: 'alone',
    since: '0.11.0',
    version: formatVersions.changes,
    shorten: closed => ({ ...closed, books: gzipSync(JSON.stringify(closed.books)).toString('base64') }),
  },
)
export type ClosedMonth = ReturnType<typeof closedMonth.read>
