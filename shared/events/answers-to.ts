import { answersTo } from '../base/folded'
import type { Event } from './event'

/** Whether a manager's search finds this event. */
export const eventAnswersTo = (
  text: string,
  { name, location, type }: Pick<Event, 'name' | 'location' | 'type'>,
) => answersTo(text, `${name} ${location} ${type}`)
