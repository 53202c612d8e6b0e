import type { HistoryStep } from '../history'
import { type ChaosKeyspace, type ChaosViolation, isKind } from './world'

/** Checks that an event has no claims once its cancellation is marked done, and never gets any again. */
export class Cancelled {
  readonly #done = new Set<string>()

  violations({ revision, changes }: HistoryStep, after: ChaosKeyspace): ChaosViolation[] {
    const say = (about: string): ChaosViolation => ({
      rule: 'cancelled-and-had',
      counts: 'other',
      revision,
      about,
    })
    const violations: ChaosViolation[] = []
    for (const { key, value } of changes) {
      if (isKind('claim', key) && value !== undefined && this.#done.has(key.split(':')[1] ?? ''))
        violations.push(say(`${key} was taken`))
      if (!isKind('event', key)) continue
      const eventId = key.slice('event:'.length)
      const { done } = (after.get(key)?.value.cancellation ?? {}) as { done?: boolean }
      if (!done || this.#done.has(eventId)) continue
      this.#done.add(eventId)
      for (const other of after.keys())
        if (other.startsWith(`claim:${eventId}:`)) violations.push(say(`${other} is left`))
    }
    return violations
  }
}
