import type { BackgroundJob } from '../../cluster/background-job'

/** Begins a background job that a test has made by itself, as its terminal would. */
export function begun<Own extends BackgroundJob>(backgroundJob: Own): Own {
  backgroundJob.begin()
  return backgroundJob
}
