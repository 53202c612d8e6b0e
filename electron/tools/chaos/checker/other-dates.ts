import type { ChaosAttempt, HistoryStep } from '../history'
import { type ChaosKeyspace, type ChaosViolation, isKind } from './world'

/** Checks that a postponement records the event's previous start, and changes no place or order. */
export function postponementViolations(
  { revision, changes }: HistoryStep,
  before: ChaosKeyspace,
  after: ChaosKeyspace,
): ChaosViolation[] {
  return changes.flatMap(({ key }): ChaosViolation[] => {
    const [was, is] = [before.get(key)?.value, after.get(key)?.value]
    if (!isKind('event', key) || !was || !is || was.start === is.start) return []
    const { from } = (is.postponement ?? {}) as { from?: string }
    const touchesPlaces = changes.some(other => isKind('claim', other.key) || isKind('order', other.key))
    if (from === was.start && !touchesPlaces) return []
    return [
      { rule: 'postponed-wrongly', counts: 'other', revision, about: `${key}: ${was.start} → ${is.start}` },
    ]
  })
}

/** Checks that the tickets that a step removed are replaced at most once, and that every successful attempt returns their order. */
export function rebookingViolations(
  attempts: readonly ChaosAttempt[],
  world: ChaosKeyspace,
): ChaosViolation[] {
  const made = new Map<string, string[]>()
  const note = (lostIn: string, key: string) => made.set(lostIn, [...(made.get(lostIn) ?? []), key])
  for (const [key, { value }] of world) {
    for (const { lostIn } of (value.exchanges ?? []) as { lostIn?: string }[]) if (lostIn) note(lostIn, key)
    for (const { lostIn, orderId } of (value.rebooked ?? []) as { lostIn: string; orderId: string }[])
      if ((world.get(`order:${orderId}`)?.value.status ?? 'abandoned') !== 'abandoned')
        note(lostIn, `order:${orderId}`)
  }
  const violations: ChaosViolation[] = []
  for (const keys of made.values())
    if (keys.length > 1)
      violations.push({ rule: 'two-other-dates', counts: 'duplicated', about: keys.join(', ') })
  for (const { id, subject, stepId: orderId } of attempts)
    if (subject.does === 'rebook' && orderId && !made.get(subject.lostIn)?.includes(`order:${orderId}`))
      violations.push({ rule: 'other-date-lost', counts: 'lost', about: `order:${orderId}, given by ${id}` })
  return violations
}
