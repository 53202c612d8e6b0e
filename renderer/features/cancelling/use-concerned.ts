import { useEffect, useState } from 'react'
import type { Event } from '#shared/events/event'
import { terminal } from '../../transport'
import { useRead } from '../../ui/use-latest'

const whileCancellingMs = 1_000

/** A performance's customers and their refunds. Other tills may issue refunds concurrently, so this polls every `everyMs`. */
export function useConcerned(eventId: string, everyMs: number) {
  const read = useRead(() => terminal.cancelling.concerned({ eventId }), eventId)
  const { state, answer, run } = read
  const waitMs = answer?.event.cancellation?.done === false ? whileCancellingMs : everyMs
  useEffect(() => {
    const timer = state.status === 'busy' ? undefined : setTimeout(run, waitMs)
    return () => clearTimeout(timer)
  }, [state, run, waitMs])
  return read
}

/** The emails about a cancellation or a new date are queued within this time. */
const queuedWithinMs = 30_000

/** Whether the performance has just been cancelled or postponed while this page was open. */
export function useIsFreshNews({ start, cancellation }: Event): boolean {
  const news = cancellation ? 'cancelled' : start
  const [settled, setSettled] = useState(news)
  useEffect(() => {
    const timer = setTimeout(setSettled, queuedWithinMs, news)
    return () => clearTimeout(timer)
  }, [news])
  return news !== settled
}
