import { besideStart, isTimeAlone } from '#shared/base/evenings'
import { readTyped } from '../../ui/typed-moment'
import type { EventDraft } from './draft'

/*
 * The end time and the sale's closing time can be entered without a date before the start is known. These "loose" times
 * get no fixed date until the event is saved.
 */

const fields = ['end', 'salesUntil', 'onlineUntil'] as const

/** Returns the draft with its loose times resolved relative to its start. */
export function withTimesPlaced(draft: EventDraft): EventDraft {
  const details = { ...draft.details }
  const { start } = details
  for (const field of fields) {
    const typed = details[field]
    const read = isTimeAlone(typed) && readTyped(typed, start, start)
    if (read) details[field] = besideStart(field, start, read, typed)
  }
  return { ...draft, details }
}

/** Copies the loose times from `typed` back into `next`, but only for fields whose value is still the same as in `shown`. */
export function withTimesLoose(next: EventDraft, shown: EventDraft, typed: EventDraft): EventDraft {
  const details = { ...next.details }
  for (const field of fields)
    if (isTimeAlone(typed.details[field]) && details[field] === shown.details[field])
      details[field] = typed.details[field]
  return { ...next, details }
}
