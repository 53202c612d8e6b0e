import type { Profile } from '#shared/customers/profile'
import { dayAndYear } from '../../ui/dates'
import { customersText } from '../../ui/text/later'

/** The word for a stored name. A later release may have names that this one has no word for. */
export const wordFor = (words: Record<string, string>, name: string): string => words[name] ?? name

/** When and how a customer answered. */
export function answeredWhen(
  { at, source }: NonNullable<Profile['consents']>[string],
  timeZone: string,
): string {
  return `${dayAndYear(at, timeZone)}, ${wordFor(customersText.consent.sources, source)}`
}
