import { csvFile, csvLines, csvText } from '../base/csv'
import { addressFields } from './address'
import type { ConsentPurpose } from './profile'
import type { Recipient } from './records-contract'
import { firstAndLast } from './surname'

/** How a file reaches people. It has no other means, since they have agreed only to this one. */
const reachedBy = { newsletter: 'email', presenters: 'email', post: 'address', telephone: 'phone' } as const

/** The headings are English in every venue, because newsletter services recognise those. */
function cellsOf(person: Recipient, purpose: ConsentPurpose): Record<string, string> {
  const { name, email = '', phone = '', language = '', consent } = person
  const { address, postalCode, city, country } = addressFields(person)
  const { first, last } = firstAndLast(name)
  const means = {
    email: { 'Email Address': email },
    // A leading plus would need an apostrophe, and not every country dials 00 for it.
    phone: { 'Phone Number': phone.replace(/^(\+\d{1,3})[\s./-]+/, '($1) ') },
    address: { Address: address, Postcode: postalCode, City: city, Country: country },
  }
  return {
    ...means[reachedBy[purpose]],
    'First Name': first,
    'Last Name': last,
    'Full Name': name,
    Language: language,
    'Consent Time': new Date(consent.at).toISOString().slice(0, 19).replace('T', ' '),
    'Consent Source': consent.source,
  }
}

/**
 * The CSV file for a mailing to the `listed` usernames, in their order, and how many people it has. It leaves out those who
 * are not among the `consenting`, or cannot be reached.
 * @param format of the spreadsheet that opens a file for letters or calls
 */
export function mailingFile(
  {
    listed,
    consenting,
    purpose,
  }: { listed: readonly string[]; consenting: readonly Recipient[]; purpose: ConsentPurpose },
  format: { decimalMark: string },
): { csv: string; count: number } {
  const byUsername = new Map(consenting.map(one => [one.username, one]))
  const rows = listed
    .flatMap(username => byUsername.get(username) ?? [])
    .filter(one => one[reachedBy[purpose]])
    .map(one => cellsOf(one, purpose))
  const lines = [Object.keys(rows[0] ?? {}), ...rows.map(row => Object.values(row).map(csvText))]
  // A service expects commas, and may take a byte order mark for a part of the first heading.
  const csv = purpose === 'newsletter' ? csvLines(lines, { decimalMark: '.' }) : csvFile(lines, format)
  return { csv, count: rows.length }
}
