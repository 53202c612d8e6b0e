import type { Event, TicketType } from '#shared/events/event'
import { detailsOf, type EventDetails, eventFields, withDetails } from '#shared/events/event-details'
import type { Actor } from '../../terminal/audit-log'
import type { EditOptions, RecordChange } from '../../terminal/edit-record'
import { editEvent, editType } from './edits'

/** The change that applies these details to an event, with a record of each field that differs. */
export function detailsChange(event: Event, next: EventDetails): RecordChange<Event> {
  const now = detailsOf(event)
  const changed = eventFields.filter(field => next[field] !== now[field])
  if (changed.length === 0) return { value: event }
  return {
    value: withDetails(event, next),
    action: 'event-edited',
    detail: Object.fromEntries(changed.map(field => [field, { from: now[field], to: next[field] }])),
  }
}

/** Texts to set. Undefined fields are left unchanged. */
type EventTextFields<Field extends string> = { [Name in Field]?: string | undefined }

/** Sets an event's texts, regardless of their current values. */
export const setEventWords = (
  options: EditOptions,
  by: Actor,
  eventId: string,
  words: EventTextFields<'name' | 'presenter' | 'type' | 'location' | 'description'>,
) =>
  editEvent(options, by, eventId, event => {
    const given = Object.entries(words).filter(([, text]) => text !== undefined)
    return detailsChange(event, { ...detailsOf(event), ...Object.fromEntries(given) })
  })

/** Sets a ticket type's name or note, regardless of its current value. */
export const setTypeWords = (
  options: EditOptions,
  by: Actor,
  of: Pick<TicketType, 'eventId' | 'type'>,
  words: EventTextFields<'name' | 'note'>,
) =>
  editType(options, by, of, value => {
    const from = { name: value.name, note: value.note ?? '' }
    const { name = from.name, note = from.note } = words
    if (name === from.name && note === from.note) return { value }
    return {
      value: { ...value, name, note: note || undefined },
      action: 'ticket-type-edited',
      detail: { from, to: { name, note } },
    }
  })
