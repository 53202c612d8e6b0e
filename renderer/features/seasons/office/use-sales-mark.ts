import { useEffect, useState } from 'react'
import type { Package } from '#shared/seasons/package'
import { useEvents } from '../../../stores/events'

/** Counting subscribers reads all orders of their dates, so it waits for a pause in the selling. */
const pauseMs = 2_000

/** Changes after a date of the package was sold, reserved, paid or given back. */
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
