import { z } from 'zod'

/** Node and browsers both have `URL`, but shared code is compiled without their types. */
declare const URL: { canParse(url: string): boolean; new (url: string): { hostname: string } }

const word = String.raw`[^\s\p{C}@<>()[\],;:"\\.]+`
const label = String.raw`[\p{L}\p{M}\p{N}-]`
const shape = new RegExp(String.raw`^${word}(\.${word})*@(${label}+\.)+\p{L}${label}+$`, 'u')
const hasPlainDomain = (address: string) => /@[a-z\d.-]+$/i.test(address)

/** Converts an address's domain to Punycode, which every mail server accepts. Any other text is returned unchanged. */
export function withPlainDomain(address: string): string {
  if (hasPlainDomain(address) || !shape.test(address)) return address
  const [mailbox, domain] = address.split('@')
  const url = `http://${domain}`
  return URL.canParse(url) ? `${mailbox}@${new URL(url).hostname}` : address
}

export const isMailAddress = (text: string): boolean =>
  shape.test(text) && hasPlainDomain(withPlainDomain(text))

/**
 * The shared schema for email addresses. It accepts a single address without a display name, and rejects anything that
 * could end a header or start a second address. Unicode and Punycode domains give the same result.
 */
export const mailAddress = z
  .string()
  .trim()
  .overwrite(withPlainDomain)
  .max(254)
  .refine(isMailAddress, 'Invalid email address')
  .meta({ format: 'email' })
