import type { Profile } from '#shared/customers/profile'
import { dayAndYear } from '../../ui/dates'
import { customersText } from '../../ui/text/later'

/** The label for a stored name. Falls back to the name itself, since a later release may add new names. */
export const wordFor = (words: Record<string, string>, name: string): string => words[name] ?? name

/** When and how a customer answered a consent question. */
export function answeredWhen(
  { at, source }: NonNullable<Profile['consents']>[string],
  timeZone: string,
): string {
  return `${dayAndYear(at, timeZone)}, ${wordFor(customersText.consent.sources, source)}`
}
