import type { Scheduled } from '#shared/events/make-events'
import { terminal } from '../../../transport'
import { useRead } from '../../../ui/use-latest'

/** While the form is adding missing tickets, returns the ids of the performances in `others` that have unpriced places. */
export function useLacking(
  productionId: string,
  others: readonly Scheduled[],
  addsMissing: boolean,
): string[] {
  const isAsked = addsMissing && others.length > 0
  const { answer: dates } = useRead(
    async () => (isAsked ? (await terminal.events.production({ productionId })).dates : []),
    `${isAsked} ${productionId}`,
  )
  const lacking = new Set(dates?.filter(date => date.unpriced).map(date => date.eventId))
  return isAsked ? others.map(other => other.eventId).filter(eventId => lacking.has(eventId)) : []
}
