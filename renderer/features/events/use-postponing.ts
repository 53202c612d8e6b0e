import { useRef } from 'react'
import { instantAt } from '#shared/base/local-time'
import type { EventDraft } from './draft'
import { startingAt } from './production/series'

export const isTime = (local: string) => instantAt(local, 'UTC') !== undefined

/** @param lastStart the start that the draft's end and sale closing time are relative to */
export function withTimesMoved(wanted: EventDraft, lastStart: string): EventDraft {
  const { start } = wanted.details
  if (start === lastStart || !isTime(start)) return wanted
  return startingAt({ ...wanted, details: { ...wanted.details, start: lastStart } }, start)
}

/** When an event's start is edited, its end and the sale's closing time move with it. The on-sale time does not. */
export function usePostponing(shown: EventDraft): (wanted: EventDraft) => EventDraft {
  // The start may be invalid while it is being typed.
  const lastStart = useRef(shown.details.start)
  return wanted => {
    if (isTime(shown.details.start)) lastStart.current = shown.details.start
    return withTimesMoved(wanted, lastStart.current)
  }
}
