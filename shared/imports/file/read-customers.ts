import { folded, joined } from '../../base/folded'
import { mailAddress } from '../../base/mail-address'
import { nationalNumber } from '../../base/national-number'
import { townLine } from '../../base/postal-address'
import { type Purpose, purposes } from '../../customers/profile'
import { personKey } from '../../customers/surname'
import type { Entry } from '../entries'
import { lastDayOf } from './dates'
import { headingsOf } from './fields'
import { refusedInNotes } from './noted-no'
import { type Reading, Rejection } from './reading'
import { flagIn, isSpoiled, type Reader, type Row } from './row'

type Customer = Entry<'customers'>
type CustomerRow = Row<'customers'>

const languages = { en: /^(en|eng|english|englisch)\b/, de: /^(de|ger|german|deutsch)\b/ }

const nothing = /^(none|no( e-?mail| phone)?|unknown|keine?|\?+|(no-?e?-?mail|none|keine)@\S+)$/i

/** Beside a yes, the trial asks about any other state. */
const usualState =
  /^(|a[ck]tive?|current|live|new|ok|regular|lapsed|subscribed|customer|member|friend|patron|vip|kunde)$/

/** The columns whose mark is a no. */
const refusedBy = {
  newsletter: ['isOptedOut', 'noEmail'],
  post: ['isOptedOut', 'noPost'],
  telephone: ['isOptedOut', 'noCalls'],
  presenters: ['isOptedOut'],
} as const

export const customerReader: Reader<'customers', Customer> = {
  dates: ['leftAt', ...purposes.map(purpose => `${purpose}At` as const)],
  begin(reading) {
    /** The people so far, by their address or number and their name. */
    const people = new Map<string, Customer>()
    const owned = new Set<string>()
    const namesakes = new Map<string, number>()
    return row => {
      const customer = customerIn(row, reading)
      const { name, email, phone, address = '' } = customer
      const person = personKey(name)
      const reach = email?.toLowerCase() ?? (phone && nationalNumber(phone))
      const earlier = reach && people.get(`${reach} ${person}`)
      if (earlier) {
        reading.ask('twice', name)
        joinInto(earlier, customer)
        return undefined
      }
      if (reach) people.set(`${reach} ${person}`, customer)
      if (email && reach && owned.has(reach)) {
        reading.ask('shared-address', `${name}, ${email}`)
        customer.email = undefined
        customer.notes = [email, customer.notes].filter(Boolean).join('\n')
      } else if (email && reach) owned.add(reach)
      if (!customer.email && !phone) {
        const key = `${person} ${joined(address)}`
        customer.namesakes = namesakes.get(key)
        namesakes.set(key, (customer.namesakes ?? 0) + 1)
      }
      return customer
    }
  },
}

/** The first row gets what it lacks. Of two answers the later counts, or else the no. */
function joinInto(first: Customer, { consents, email: _, ...more }: Customer): void {
  const lacking = Object.entries(more).filter(([field]) => first[field as keyof Customer] === undefined)
  Object.assign(first, Object.fromEntries(lacking))
  for (const purpose of purposes) {
    const [had, next] = [first.consents?.[purpose], consents?.[purpose]]
    const isLater = had?.at && next?.at && had.at !== next.at ? next.at > had.at : !had || !next?.isGiven
    if (next && isLater) first.consents = { ...first.consents, [purpose]: next }
  }
}

/** @param isBuyer the row is an order's, and so are its notes and its state */
export function customerIn(row: CustomerRow, reading: Reading, isBuyer = false): Customer {
  const contacts = row
    .all('email')
    .flatMap(cell => cell.split(/ ::: | \/ |[;,\n] ?(?=\S+@)|(?<=@\S+)[;,\n] ?/))
  const isNumber = (text: string) => /^[\d\s()+/-]{7,}$/.test(text)
  const addresses = contacts.map(text => text.trim()).filter(text => !isNumber(text) && !nothing.test(text))
  const numbers = [...row.all('phone').flatMap(cell => cell.split(/ ::: |\n/)), ...contacts.filter(isNumber)]
    .filter(text => !nothing.test(text))
    .map(text => withZero(text, reading))
  const valid = addresses.map(text => mailAddress.safeParse(text.replace(/^mailto:|^.*<|>$/g, '')).data)
  const email = valid.find(Boolean)
  const phone = numbers.find(text => text.length <= 40 && /(\d\D*){4}/.test(text) && !isSpoiled(text))
  const name = nameIn(row) ?? email
  if (!name || !joined(name)) throw new Rejection('no-name')
  const spoken = row.text('language')
  const language = spoken && Object.entries(languages).find(([, named]) => named.test(folded(spoken)))?.[0]
  const odd = [
    ...addresses.filter((_, n) => !email || valid[n] !== email),
    ...numbers.filter(own => own !== phone),
  ]
  if (spoken && !language) odd.push(spoken)
  if (odd.length > 0) reading.ask('odd-details', `${name}: ${odd.join(', ')}`)
  const address = addressIn(row, reading)
  const company = row.text('company')
  return {
    oldId: row.text('oldId'),
    name,
    email,
    phone,
    language: language || undefined,
    address,
    ...(address && !row.text('address') && { isAddressPart: true as const }),
    accessNeeds:
      row
        .all('accessNeeds')
        .filter(cell => !nothing.test(cell) && flagIn(cell) !== 'no')
        .join(', ')
        .replaceAll('\n', ' ') || undefined,
    notes:
      [
        ...(company && company !== name ? [company] : []),
        ...(isBuyer
          ? []
          : [...row.all('notes'), ...row.all('status').filter(own => !/^a[ck]tive?$/i.test(own))]),
        ...odd,
      ].join('\n') || undefined,
    consents: consentsIn(row, reading, name),
  }
}

/** In these countries, a number with its area code begins with a zero. */
const dialsZero = /^(GB|IE|DE|AT|CH|FR|NL|BE|SE|FI|AU|NZ|ZA)$/

const withZero = (number: string, reading: Reading) =>
  /^[1-9]\d{8,10}$/.test(number) &&
  dialsZero.test(reading.country) &&
  reading.ask('phone-zeros', number) === 'pad'
    ? `0${number}`
    : number

export function nameIn(row: CustomerRow): string | undefined {
  const parts = (['firstName', 'middleName', 'lastName'] as const).flatMap(field => row.text(field) ?? [])
  return row.text('name') ?? (parts.join(' ') || row.text('company'))
}

function addressIn(row: CustomerRow, { country }: Reading): string | undefined {
  const [city = '', postalCode] = [row.text('city'), row.text('postalCode')]
  const town = city || postalCode ? townLine({ city, postalCode }, country) : ''
  const [street, ...more] = row.all('address')
  const number = row.text('houseNumber')
  const first =
    /^(DE|AT|CH|NL|BE)$/.test(country) && /^\d/.test(number ?? '') ? [street, number] : [number, street]
  return (
    [first.filter(Boolean).join(' '), ...more, town, row.text('county'), row.text('country')]
      .filter(Boolean)
      .join('\n') || undefined
  )
}

/** A date in the future would outweigh every answer that the customer gives until then. */
function dateOfAnswer(row: CustomerRow, cell: string, reading: Reading): string | undefined {
  const { house } = reading
  if (/^(19|20)\d\d$/.test(cell) || lastDayOf(cell)) return void reading.ask('no-day', cell)
  const at = row.instant(cell, '00:00')
  if (Date.parse(at ?? '') > house.nowMs + 86_400_000) throw new Rejection('future', cell)
  return at
}

/** Under `Mailing list`, a cell may say by which ways. */
function waysIn(cell = '') {
  const ways = joined(cell)
    .replace(/only|and|by/g, '')
    .replace('both', 'emailpost')
  return /^(email|post){1,2}$/.test(ways)
    ? { newsletter: ways.includes('email'), post: ways.includes('post') }
    : undefined
}

function consentsIn(row: CustomerRow, reading: Reading, name: string): Customer['consents'] {
  const consents: NonNullable<Customer['consents']> = {}
  // A state says no in the words of those columns' headings, such as `Deceased`.
  const status = joined(row.text('status') ?? '')
  const latest = (cells: string[]) =>
    cells
      .map(cell => dateOfAnswer(row, cell, reading))
      .sort()
      .at(-1)
  // The house's own export has each answer as the house has it, whatever the notes say.
  const notes = row.has('presentersSource')
    ? []
    : [
        ...row.all('notes'),
        ...row.all('phone').filter(cell => /\p{L}{2}/u.test(cell)),
        ...[...row.all('email'), ...row.all('address')].filter(cell =>
          /gone away|unsubscribed|deceased|do not/i.test(cell),
        ),
        ...(/\(.*\)|^(the )?late (?=mrs?\b|miss |ms |dr )|^the late | (RIP|R\.I\.P\.?|deceased)$/i
          .exec(name)
          ?.slice(0, 1) ?? []),
      ]
  const noted = refusedInNotes(notes, name, reading)
  const isInDoubt =
    !usualState.test(status) &&
    ![headingsOf.customers.isOptedOut, headingsOf.customers.noEmail].some(own => own.test(status)) &&
    purposes.some(purpose => flagIn(row.text(purpose) ?? '') === 'yes')
  const isNoByState =
    isInDoubt && reading.askAbout('customer-status', name, { about: row.text('status') }).answer === 'no'
  /** A date or a source whose heading names no way is that of all answers in its row. */
  const cellsOf = (purpose: Purpose, part: 'At' | 'Source') =>
    row.has(`${purpose}${part}`)
      ? row.all(`${purpose}${part}`)
      : row
          .headed(`newsletter${part}`)
          .flatMap(({ heading, cell }) => (/mail|news|subscr|opt.?in/i.test(heading) ? [] : cell))
  const ways = waysIn(row.text('newsletter'))
  function answerTo(purpose: Purpose) {
    if (ways && (purpose === 'newsletter' || (purpose === 'post' && !row.has('post')))) return ways[purpose]
    // Of several columns, a no counts.
    const cell = row.all(purpose).find(own => flagIn(own) === 'no') ?? row.text(purpose) ?? ''
    const said = flagIn(cell) ?? reading.ask('consent', `${name}: ${cell}`)
    return said === 'none' ? undefined : said === 'yes'
  }
  for (const purpose of purposes) {
    const isNews = purpose === 'newsletter'
    const isRefused =
      isNoByState ||
      noted.includes(purpose) ||
      refusedBy[purpose].some(row.isMarked) ||
      headingsOf.customers.isOptedOut.test(status) ||
      (isNews && headingsOf.customers.noEmail.test(status))
    const leftAt = isNews ? latest(row.all('leftAt')) : undefined
    const at = leftAt ?? (isRefused ? undefined : latest(cellsOf(purpose, 'At')))
    // A newsletter service's list has no column for the yes: whoever is on it has agreed.
    const isListed = isNews && !row.has('newsletter') && at !== undefined
    const isGiven =
      leftAt || isRefused
        ? false
        : isListed
          ? reading.ask('subscribed', name) === 'yes' || undefined
          : answerTo(purpose)
    const source = (cellsOf(purpose, 'Source')[0] ?? reading.origin).slice(0, 40)
    const isDateOfYes =
      at &&
      isGiven === false &&
      !leftAt &&
      row.headed(`${purpose}At`).some(own => /opt.?in/i.test(own.heading)) &&
      reading.ask('date-of-no', name) === 'of-yes'
    if (isGiven !== undefined) consents[purpose] = { isGiven, ...(at && !isDateOfYes && { at }), source }
  }
  return Object.keys(consents).length > 0 ? consents : undefined
}
