import { useEffect, useState } from 'react'
import type { Package } from '#shared/seasons/package'
import { useEvents } from '../../../stores/events'

/** To count subscribers, every order for the package's dates has to be read, so wait for a pause in sales. */
const pauseMs = 2_000

/** A value that changes after a sale, reservation, payment or refund for one of the package's dates. */
export function useSalesMark({ eventIds }: Package): string {
  const now = useEvents(({ byId }) =>
    eventIds.map(eventId => `${byId.get(eventId)?.sold} ${byId.get(eventId)?.reserved}`).join(),
  )
  const [mark, setMark] = useState(now)
  useEffect(() => {
    const timer = setTimeout(setMark, pauseMs, now)
    return () => clearTimeout(timer)
  }, [now])
  return mark
}
