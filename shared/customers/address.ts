import type { Profile } from './profile'

type StoredAddress = Pick<Profile, 'address' | 'addressEnd'>
type AddressEnd = NonNullable<Profile['addressEnd']>

/** A postal address as a form has it. `address` has the lines above the town. */
export type AddressFields = AddressEnd & { address: string }

const noEnd: AddressEnd = { postalCode: '', city: '', country: '' }
const inLines = (...lines: string[]) => lines.filter(Boolean).join('\n')

/** A postcode that begins with a digit stands before its town, any other below it. */
const endText = ({ postalCode, city, country }: AddressEnd) =>
  inLines(/^\d/.test(postalCode) ? `${postalCode} ${city}`.trim() : inLines(city, postalCode), country)

/** The whole address is stored as one text, which tills of every release can show and edit. */
export function storedAddress({ address, postalCode, city, country }: AddressFields): StoredAddress {
  const end = { postalCode, city, country }
  return { address: inLines(address, endText(end)) || undefined, addressEnd: endText(end) ? end : undefined }
}

/** An address that was typed into one box stays whole, in the first field: nobody guesses its town. */
export function addressFields({ address = '', addressEnd = noEnd }: StoredAddress): AddressFields {
  const end = `\n${endText(addressEnd)}`
  return `\n${address}`.endsWith(end)
    ? { address: address.slice(0, -end.length), ...addressEnd }
    : { address, ...noEnd }
}
