import { eventAvailability } from '../../../sale/rules/availability'
import { counterText } from '../../../ui/text'

/** The text saying how many places can be bought for an event, or why there are none. */
export function leftText(
  event: Parameters<typeof eventAvailability>[0] & { isOnlyAccessLeft?: boolean | undefined },
): string {
  const status = eventAvailability(event)
  if (status !== 'plenty' && status !== 'low') return counterText.standing[status]
  return (event.isOnlyAccessLeft ? counterText.accessLeft : counterText.left)(event.left)
}
