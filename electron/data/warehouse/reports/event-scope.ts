/** The events that a report on a single event is run for. */
export interface EventScope {
  /** The SQL condition on `event_id`. */
  isChosen: string
  /** Ends the select list with the row's event, if there can be more than one. */
  eventColumn(column: string): string
}

export const oneEvent: EventScope = { isChosen: 'event_id = $eventId', eventColumn: () => '' }
export const everyEvent: EventScope = { isChosen: 'true', eventColumn: column => `, ${column}` }
