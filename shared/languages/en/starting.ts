import { count } from './format'

export const startingText = {
  title: 'Starting',
  preparing: 'Preparing this till.',
  reading: 'Loading events.',
  elapsed: (seconds: number) => (seconds < 2 ? '' : `${count(seconds)} s`),
  slow: 'This is taking longer than usual. Leave the computer on. Starting can take several minutes the first time, or after an update or failover.',
}
