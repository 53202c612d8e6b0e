import type { Availability } from '#shared/selling/availability'
import { eventAvailability } from '../../../sale/rules/availability'
import { counterText } from '../../../ui/text'

/** The text saying how many places can be bought for an event, or why there are none. */
export function leftText(event: Parameters<typeof eventAvailability>[0] & Availability): string {
  const status = eventAvailability(event)
  return status === 'closed' || status === 'cancelled'
    ? counterText.standing[status]
    : counterText.left(event)
}
