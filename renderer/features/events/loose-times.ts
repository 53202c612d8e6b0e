import { besideStart, isTimeAlone } from '#shared/base/evenings'
import { readTyped } from '../../ui/typed-moment'
import type { EventDraft } from './draft'

/* An end or a sale's close may be typed as a time alone before the start is known. It stays loose until the event is saved. */

const fields = ['end', 'salesUntil'] as const

/** The draft with its loose times beside its start. */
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

/** `next` with the loose times of `typed` again, where it has not changed what was `shown` for them. */
export function withTimesLoose(next: EventDraft, shown: EventDraft, typed: EventDraft): EventDraft {
  const details = { ...next.details }
  for (const field of fields)
    if (isTimeAlone(typed.details[field]) && details[field] === shown.details[field])
      details[field] = typed.details[field]
  return { ...next, details }
}
