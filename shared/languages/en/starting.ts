import { count } from './format'

export const startingText = {
  title: 'Starting',
  preparing: 'Preparing this till.',
  reading: 'Loading what is on sale.',
  elapsed: (seconds: number) => (seconds < 2 ? '' : `${count(seconds)} s`),
  slow: 'This is taking longer than usual. Leave the computer on. A first start, an update or a take-over can take minutes.',
}
