import { flagIn } from '../cells'
import { type ColumnMapping, type ColumnSamples, isDay, mostAre, plain, samplesOf } from '../column-looks'
import type { ImportField } from '../fields'

/** Handles the cases where a heading alone is misleading. Like every function in this folder, it mutates `match`. */
export function refineCustomers(table: ColumnSamples, match: ColumnMapping): void {
  const find = (fits: (heading: string, samples: string[], n: number) => boolean) =>
    table.headings.findIndex(
      (heading, n) => samplesOf(table, n).length > 0 && fits(plain(heading), samplesOf(table, n), n),
    )
  const isName = (cell: string) => /^\p{L}[\p{L}'’.,&-]*( [\p{L}'’.&-]+)+$/u.test(cell)
  const hasName = match.some(field => field === 'name' || field === 'firstName' || field === 'lastName')
  const isStreet = (n: number) =>
    match[n] === 'address' && !mostAre(samplesOf(table, n), cell => /\d/.test(cell))
  const better: [ImportField, number][] = [
    ['firstName', find(heading => /^initials?$/.test(heading) && match.includes('lastName'))],
    [
      'houseNumber',
      find(
        (heading, samples, n) =>
          /^(no|nr|number|house)$/.test(heading) &&
          mostAre(samples, cell => !/\d{5}/.test(cell)) &&
          [n - 1, n + 1].some(isStreet),
      ),
    ],
    ['county', find((heading, _, n) => heading === 'state' && match[n - 1] === 'city')],
    [
      'name',
      find(
        (heading, samples, n) =>
          !hasName && /^(contact)?$/.test(heading) && !match[n] && samples.every(isName),
      ),
    ],
    [
      'post',
      find((heading, samples) => heading === 'post' && mostAre(samples, cell => flagIn(cell) !== undefined)),
    ],
    // `Subscribed` may hold a date.
    ['newsletterAt', find((_, samples, n) => match[n] === 'newsletter' && samples.every(isDay))],
  ]
  for (const [field, at] of better) if (at >= 0 && !match.includes(field)) match[at] = field
  // `Email` and `Phone` may hold consent answers instead of contact details.
  for (const [n, field] of match.entries()) {
    const purpose = field === 'email' ? 'newsletter' : field === 'phone' && 'telephone'
    const samples = samplesOf(table, n)
    if (purpose && samples.some(cell => flagIn(cell) === 'yes') && samples.every(flagIn)) match[n] = purpose
  }
  // A mailing list column means consent to post, unless the file has email addresses and no other newsletter column.
  const listAt = find(heading => /^(on)?mailinglist$/.test(heading))
  const isByPost =
    !match.includes('email') || match.some((field, n) => field === 'newsletter' && n !== listAt)
  if (listAt >= 0 && isByPost && match.includes('address') && !match.includes('post')) match[listAt] = 'post'
}
