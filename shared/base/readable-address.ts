import { toUnicode } from 'nodemailer/lib/punycode'
import { withPlainDomain } from './mail-address'

/** A mixed-script name can impersonate another name. Browsers do not decode such names either. */
const mixesScripts = (label: string) =>
  /\p{sc=Latin}/u.test(label) && /[\p{sc=Cyrillic}\p{sc=Greek}]/u.test(label)

/** A stored email address in readable form: `ute@bühne.example`. Entering that form again gives the same stored address. */
export function readableAddress(address: string): string
export function readableAddress(address: string | undefined): string | undefined
export function readableAddress(address: string | undefined) {
  return address?.replace(/@.*xn--.*/, stored => {
    try {
      const domain = toUnicode(stored)
      const isSame = withPlainDomain(`a${domain}`) === `a${stored.toLowerCase()}`
      return isSame && !domain.split('.').some(mixesScripts) ? domain : stored
    } catch {
      // The name looks encoded but is not.
      return stored
    }
  })
}
