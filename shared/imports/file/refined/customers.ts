import { flagIn } from '../cells'
import { type ColumnSamples, isDay, type ColumnMapping, mostAre, plain, samplesOf } from '../column-looks'
import type { ImportField } from '../fields'

/** The cases in which a heading alone misleads. It changes `match`, as all functions of this folder do. */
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
    // `Subscribed` may say when.
    ['newsletterAt', find((_, samples, n) => match[n] === 'newsletter' && samples.every(isDay))],
  ]
  for (const [field, at] of better) if (at >= 0 && !match.includes(field)) match[at] = field
  // `Email` and `Phone` may have the answers about them.
  for (const [n, field] of match.entries()) {
    const purpose = field === 'email' ? 'newsletter' : field === 'phone' && 'telephone'
    const samples = samplesOf(table, n)
    if (purpose && samples.some(cell => flagIn(cell) === 'yes') && samples.every(flagIn)) match[n] = purpose
  }
  // A mailing list is for letters, unless it is all that a list with email addresses has.
  const listAt = find(heading => /^(on)?mailinglist$/.test(heading))
  const isByPost = !match.includes('email') || match.some((field, n) => field === 'newsletter' && n !== listAt)
  if (listAt >= 0 && isByPost && match.includes('address') && !match.includes('post')) match[listAt] = 'post'
}
