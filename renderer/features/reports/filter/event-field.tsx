import { useMemo } from 'react'
import type { EventChoice } from '../rules/choices'
import { ChoiceField } from './choice-field'

export function EventField(props: {
  label: string
  /** The text shown while no event is selected. */
  none: string
  events: readonly EventChoice[]
  eventId: string | undefined
  onEvent(eventId: string | undefined): void
  /** Shows only the dates, because the production is shown beside the field. */
  isShort?: boolean
}) {
  const { events, eventId, onEvent, ...field } = props
  const choices = useMemo(
    () =>
      events.map(({ eventId: id, name, when }) =>
        field.isShort ? { id, name: when, label: when } : { id, name, when, label: `${name}, ${when}` },
      ),
    [events, field.isShort],
  )
  return <ChoiceField {...field} choices={choices} id={eventId} onId={onEvent} />
}
