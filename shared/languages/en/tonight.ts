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
  ofCapacity: (capacity: number, left: number, reserved: number, isOnlyAccess: boolean) =>
    `of ${count(capacity)}, ${left > 0 ? count(left) : 'none'} available${isOnlyAccess ? ' for wheelchairs and companions' : ''}${reserved > 0 ? `, ${count(reserved)} reserved` : ''}`,
  cancelled: 'This performance has been cancelled',
  back: 'All performances on this day',
  topics: 'Lists for this performance',
}
