import { useEffect } from 'react'
import { terminal } from '../../transport'
import { useRead } from '../../ui/use-latest'

const whileCancellingMs = 1_000

/** A performance's guests and their money. Other tills pay back meanwhile, so it is read again `everyMs`. */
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
