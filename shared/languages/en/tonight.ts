import { count } from './format'

/** The screen Tonight. Each of its topics has words of its own. */
export const tonightText = {
  day: 'Day',
  choosing: '← and → choose a performance, and a digit opens its list.',
  nothing: 'Nothing is on today.',
  next: (day: string) => `Go to ${day}`,
  toGuests: 'Its guests, and those who were waiting, are under Call off.',
  postponedTo: (start: string) => `Postponed to ${start}`,
  sold: 'Sold',
  ofCapacity: (capacity: number, left: number, reserved: number, isOnlyAccess: boolean) =>
    `of ${count(capacity)}, ${left > 0 ? count(left) : 'none'} free${isOnlyAccess ? ' for wheelchairs and companions' : ''}${reserved > 0 ? `, ${count(reserved)} reserved` : ''}`,
  cancelled: 'The performance is cancelled',
  back: 'All performances of this day',
  topics: 'Lists of this performance',
}
