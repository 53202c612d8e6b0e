import { z } from 'zod'

/** Node and browsers both have it, but shared code is compiled without their types. */
declare const URL: { canParse(url: string): boolean; new (url: string): { hostname: string } }

const word = String.raw`[^\s\p{C}@<>()[\],;:"\\.]+`
const label = String.raw`[\p{L}\p{M}\p{N}-]`
const shape = new RegExp(String.raw`^${word}(\.${word})*@(${label}+\.)+\p{L}${label}+$`, 'u')
const hasPlainDomain = (address: string) => /@[a-z\d.-]+$/i.test(address)

/** `ute@bühne.example` as every mail server takes it: `ute@xn--bhne-0ra.example`. Any other text stays as it is. */
export function withPlainDomain(address: string): string {
  if (hasPlainDomain(address) || !shape.test(address)) return address
  const [mailbox, domain] = address.split('@')
  const url = `http://${domain}`
  return URL.canParse(url) ? `${mailbox}@${new URL(url).hostname}` : address
}

/**
 * The one rule for email addresses: one address without a name, in which nothing can end a header or begin a second
 * address. Both spellings of a domain give the same result.
 */
export const mailAddress = z
  .string()
  .trim()
  .overwrite(withPlainDomain)
  .max(254)
  .refine(address => shape.test(address) && hasPlainDomain(address), 'Invalid email address')
  .meta({ format: 'email' })
