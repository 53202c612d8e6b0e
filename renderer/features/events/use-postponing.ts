import { useRef } from 'react'
import { instantAt } from '#shared/base/local-time'
import type { EventDraft } from './draft'
import { startingAt } from './production/series'

export const isTime = (local: string) => instantAt(local, 'UTC') !== undefined

/** @param lastStart the start that the draft's end and the close of its sale belong to */
export function withTimesMoved(wanted: EventDraft, lastStart: string): EventDraft {
  const { start } = wanted.details
  if (start === lastStart || !isTime(start)) return wanted
  return startingAt({ ...wanted, details: { ...wanted.details, start: lastStart } }, start)
}

/** When the start of an event is edited, its end and the close of its sale move with it. The sale's opening stays. */
export function usePostponing(shown: EventDraft): (wanted: EventDraft) => EventDraft {
  // While a start is being typed, it may be no time at all.
  const lastStart = useRef(shown.details.start)
  return wanted => {
    if (isTime(shown.details.start)) lastStart.current = shown.details.start
    return withTimesMoved(wanted, lastStart.current)
  }
}
