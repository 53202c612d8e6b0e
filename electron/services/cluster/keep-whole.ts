import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import type { Uses } from '../../terminal/uses'

/**
 * Replaces nodes that lost their data, and cleans up after an interrupted cluster resize. Runs at start-up and whenever a
 * node loses its data.
 * @param options.isNeeded whether a node has lost its data
 */
export function keepWhole(
  options: Uses<'clock' | 'log'> & { clearLeftovers(): Promise<void>; isNeeded(): boolean },
): BackgroundJob {
  let isDue = true
  return backgroundJob(options, {
    name: 'keep-whole',
    does: 'repair the cluster',
    everyMs: 2_000,
    atOnce: true,
    async work() {
      if (isDue || options.isNeeded()) await options.clearLeftovers()
      isDue = false
    },
  })
}
