import { toUnicode } from 'nodemailer/lib/punycode'
import { withPlainDomain } from './mail-address'

/** Such a name can pass for another one, so browsers do not show it either. */
const mixesScripts = (label: string) =>
  /\p{sc=Latin}/u.test(label) && /[\p{sc=Cyrillic}\p{sc=Greek}]/u.test(label)

/** A stored email address as people write it: `ute@bühne.example`. Typed in again, it gives the same address. */
export function readableAddress(address: string): string
export function readableAddress(address: string | undefined): string | undefined
export function readableAddress(address: string | undefined) {
  return address?.replace(/@.*xn--.*/, stored => {
    try {
      const domain = toUnicode(stored)
      const isSame = withPlainDomain(`a${domain}`) === `a${stored.toLowerCase()}`
      return isSame && !domain.split('.').some(mixesScripts) ? domain : stored
    } catch {
      // The name only looks encoded.
      return stored
    }
  })
}
