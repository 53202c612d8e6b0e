import type { Profile } from './profile'

type StoredAddress = Pick<Profile, 'address' | 'addressEnd'>
type AddressEnd = NonNullable<Profile['addressEnd']>

/** A postal address as form fields. `address` holds the lines above the town. */
export type AddressFields = AddressEnd & { address: string }

const noEnd: AddressEnd = { postalCode: '', city: '', country: '' }
const inLines = (...lines: string[]) => lines.filter(Boolean).join('\n')

/** A postcode that starts with a digit goes before the town; any other goes on the line below. */
const endText = ({ postalCode, city, country }: AddressEnd) =>
  inLines(/^\d/.test(postalCode) ? `${postalCode} ${city}`.trim() : inLines(city, postalCode), country)

/** The whole address is stored as one string, so that tills on any release can show and edit it. */
export function storedAddress({ address, postalCode, city, country }: AddressFields): StoredAddress {
  const end = { postalCode, city, country }
  return { address: inLines(address, endText(end)) || undefined, addressEnd: endText(end) ? end : undefined }
}

/** An address entered as free text is returned whole in the first field, without guessing the town. */
export function addressFields({ address = '', addressEnd = noEnd }: StoredAddress): AddressFields {
  const end = `\n${endText(addressEnd)}`
  return `\n${address}`.endsWith(end)
    ? { address: address.slice(0, -end.length), ...addressEnd }
    : { address, ...noEnd }
}
