import { instantAt, localAt } from '#shared/base/local-time'
import { type EventDetails, type EventField, eventDetails, eventFields } from '#shared/events/event-details'
import { doorsMinutesAtMost, instantBefore, minutesBefore } from '#shared/events/schedule'
import { momentProblem } from '../../ui/moment-problem'
import { typedCount } from '../../ui/number-field'
import { eventsText } from '../../ui/text/later'
import { textProblem } from '../../ui/text-problem'

/** Converts a value to the text of its field, and back. `start` is the instant at which the event starts. */
interface FieldKind<Value> {
  typed: (value: Value, timeZone: string, start: string) => string
  /** Only called with text for which `problem` returns undefined. */
  read: (typed: string, timeZone: string, start: string) => Value
  problem: (typed: string, timeZone: string) => string | undefined
}

const words = (shape: Parameters<typeof textProblem>[0]): FieldKind<string> => ({
  typed: value => value,
  read: typed => typed,
  problem: typed => textProblem(shape, typed, eventsText.problems),
})

export const moment = {
  typed: (instant, timeZone) => (instant ? localAt(Date.parse(instant), timeZone) : ''),
  read(typed, timeZone) {
    const instant = instantAt(typed, timeZone)
    return instant === undefined ? null : new Date(instant).toISOString()
  },
  problem: momentProblem,
} satisfies FieldKind<string | null | undefined>

/** Describes the default that applies to these dates when the *Sale closes* field is empty. */
export function closesHint(dates: readonly { end?: string | undefined }[]): string {
  const { salesUntilHint, salesUntilEndHint, salesUntilMixedHint } = eventsText.details
  if (!dates.some(({ end }) => end)) return salesUntilHint
  return dates.every(({ end }) => end) ? salesUntilEndHint : salesUntilMixedHint
}

/** Parses `45` and `45 mins`. */
export const typedMinutes = (typed: string): number | undefined =>
  typedCount(typed.replace(/m(in(ute[ns]?|s)?)?\.?\s*$/i, ''))

export const doorsProblem = (typed: string): string | undefined =>
  typed.trim() === '' || (typedMinutes(typed) ?? Infinity) <= doorsMinutesAtMost
    ? undefined
    : eventsText.problems.doors(doorsMinutesAtMost)

/** The door opening time is entered as minutes before the start, so it moves with the start. */
const doors: FieldKind<string | null> = {
  typed: (instant, _, start) => (instant ? String(minutesBefore(start, instant)) : ''),
  read(typed, _, start) {
    const minutes = typedMinutes(typed)
    return minutes === undefined ? null : instantBefore(start, minutes)
  },
  problem: doorsProblem,
}

const { shape } = eventDetails

/** The kind of each event field. This table drives how the form is populated, validated and parsed. */
export const fieldKinds: { [Field in EventField]: FieldKind<EventDetails[Field]> } = {
  name: words(shape.name),
  presenter: words(shape.presenter),
  type: words(shape.type),
  location: words(shape.location),
  description: words(shape.description),
  start: { ...moment, read: (typed, timeZone) => moment.read(typed, timeZone) ?? '' },
  end: moment,
  doors,
  salesFrom: moment,
  salesUntil: moment,
  onlineFrom: moment,
  onlineUntil: moment,
  currency: words(shape.currency),
}

/** A value for each field of an event. */
export function byField<Value>(
  make: <Field extends EventField>(field: Field) => Value,
): Record<EventField, Value> {
  return Object.fromEntries(eventFields.map(field => [field, make(field)])) as Record<EventField, Value>
}
