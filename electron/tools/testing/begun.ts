import type { BackgroundJob } from '../../cluster/background-job'

/** Starts a background job that a test created directly. Normally the terminal does this. */
export function begun<Own extends BackgroundJob>(backgroundJob: Own): Own {
  backgroundJob.begin()
  return backgroundJob
}
