import { eventStanding } from '../../../till/rules/availability'
import { counterText } from '../../../ui/text'

/** How many places of an event can be bought, or why none can. */
export function leftText(
  event: Parameters<typeof eventStanding>[0] & { isOnlyAccessLeft?: boolean | undefined },
): string {
  const standing = eventStanding(event)
  if (standing !== 'plenty' && standing !== 'low') return counterText.standing[standing]
  return (event.isOnlyAccessLeft ? counterText.accessLeft : counterText.left)(event.left)
}
