import { count } from './format'

export const startingText = {
  title: 'Starting',
  preparing: 'Preparing this till’s cluster.',
  reading: 'Loading what is on sale.',
  elapsed: (seconds: number) => (seconds < 2 ? '' : `${count(seconds)} s`),
  slow: 'This is taking longer than usual. The first start may need to download etcd; later starts take seconds.',
}
