/** What a till needs to know about the inviting till. */
export interface Invitation {
  /** An IPv4 address, such as `10.0.0.7`. */
  address: string
  port: number
  /** Eight hexadecimal digits, valid for one till. */
  secret: string
  /** The first twenty hex digits of the SHA-256 of the inviting till's certificate authority. Twenty are too many to forge. */
  fingerprint: string
}

/** How long a code is valid. */
export const invitationOpenMs = 30 * 60_000

/** Crockford's base 32: no letter can be mistaken for a digit or for another letter. */
const alphabet = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'
const groupCount = 8
/** Each group ends with a checksum, which detects typos and swapped groups. */
const groupLength = 5
const groupWeights = [1, 3, 5, 7]

/** The invitation as a code to read out or type, in eight groups of five characters. */
export function codeOf({ address, port, secret, fingerprint }: Invitation): string {
  const figures = [...address.split('.').map(part => hex(Number(part), 2)), hex(port, 4), secret, fingerprint]
  const digits = BigInt(`0x${figures.join('')}`)
    .toString(32)
    .padStart(groupCount * groupWeights.length, '0')
  const groups = Array.from({ length: groupCount }, (_, at) => {
    const values = [...digits.slice(at * 4, at * 4 + 4)].map(digit => Number.parseInt(digit, 32))
    return [...values, sumOf(values, at)].map(value => alphabet[value]).join('')
  })
  return groups.join('-')
}

/** The decoded invitation, the number of missing or extra characters, or the group (counting from 1) that has a typo. */
export type ParsedInvitationCode = { invitation: Invitation } | { missing: number } | { wrongGroup: number }

/** Parses a code, ignoring spacing and case, and accepting O for 0 and I or L for 1. */
export function readCode(typed: string): ParsedInvitationCode {
  const text = typed.toUpperCase().replaceAll(/[\s-]/g, '').replaceAll('O', '0').replaceAll(/[IL]/g, '1')
  const values = [...text].map(letter => alphabet.indexOf(letter))
  let figures = 0n
  for (let at = 0; (at + 1) * groupLength <= values.length && at < groupCount; at++) {
    const group = values.slice(at * groupLength, (at + 1) * groupLength)
    const sum = group.pop()
    if (group.includes(-1) || sum !== sumOf(group, at)) return { wrongGroup: at + 1 }
    for (const value of group) figures = figures * 32n + BigInt(value)
  }
  const missing = groupCount * groupLength - values.length
  if (missing !== 0) return { missing }
  const digits = figures.toString(16).padStart(40, '0')
  return {
    invitation: {
      address: [0, 2, 4, 6].map(at => Number.parseInt(digits.slice(at, at + 2), 16)).join('.'),
      port: Number.parseInt(digits.slice(8, 12), 16),
      secret: digits.slice(12, 20),
      fingerprint: digits.slice(20),
    },
  }
}

const hex = (value: number, length: number) => value.toString(16).padStart(length, '0')

const sumOf = (values: readonly number[], group: number): number =>
  values.reduce((sum, value, at) => sum + value * (groupWeights[at] ?? 0), 11 * group) % 32
