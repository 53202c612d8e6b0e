import type { Availability } from '../../selling/availability'
import { commonText } from './common'
import { count } from './format'

/** Text for the Front of house screen. Each of its tabs has its own file. */
export const tonightText = {
  day: 'Day',
  choosing: 'Use ← and → to choose a performance, and a number key to open one of its lists.',
  nothing: 'Nothing is on today.',
  next: (day: string) => `Go to ${day}`,
  toGuests: 'See Cancel or postpone for its ticket holders and waiting list.',
  postponedTo: (start: string) => `Postponed to ${start}`,
  sold: 'Sold',
  ofCapacity: (event: Availability & { capacity: number }, reserved: number) =>
    `of ${count(event.capacity)}${reserved > 0 ? `, ${count(reserved)} reserved` : ''} · ${commonText.placesLeft(event)}`,
  cancelled: 'This performance has been cancelled',
  back: 'All performances on this day',
  topics: 'Lists for this performance',
}
