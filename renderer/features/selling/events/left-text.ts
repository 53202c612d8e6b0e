import { eventAvailability } from '../../../sale/rules/availability'
import { counterText } from '../../../ui/text'

/** How many places of an event can be bought, or why none can. */
export function leftText(
  event: Parameters<typeof eventAvailability>[0] & { isOnlyAccessLeft?: boolean | undefined },
): string {
  const status = eventAvailability(event)
  if (status !== 'plenty' && status !== 'low') return counterText.standing[status]
  return (event.isOnlyAccessLeft ? counterText.accessLeft : counterText.left)(event.left)
}
