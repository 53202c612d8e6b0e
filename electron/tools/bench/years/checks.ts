import type { Figure, Run, Setting } from '../harness'
import { fillVenue } from './venue'

/** Times each check as a user runs it, including the start of the nodes. A run fails if a check finds a problem. */
export async function prepareChecks(setting: Setting): Promise<Run> {
  const { run } = await fillVenue(setting)
  async function timed(command: string): Promise<Figure> {
    const startedAt = performance.now()
    await run(command)
    return { what: command, seen: (performance.now() - startedAt) / 1_000, unit: 's' }
  }
  return async () => [await timed('audit'), await timed('check-figures')]
}
