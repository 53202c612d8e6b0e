import type { HistoryStep } from '../history'
import { type ChaosKeyspace, type ChaosViolation, isKind } from './world'

/** Checks that a place taken from a block stays linked to the block, and cannot be claimed while it is being returned. */
export function lentViolations(
  { revision, changes }: HistoryStep,
  before: ChaosKeyspace,
  after: ChaosKeyspace,
): ChaosViolation[] {
  return changes.flatMap(({ key }): ChaosViolation[] => {
    if (!isKind('claim', key)) return []
    const [had, has] = [before.get(key)?.value, after.get(key)?.value]
    const lent = key.replace('claim', 'lent')
    const isForgotten = had?.state === 'block' && has?.state === 'hold' && !after.has(lent)
    const isTaken = !had && before.has(lent) && has?.state !== 'block'
    return isForgotten || isTaken
      ? [{ rule: 'house-seat-on-sale', counts: 'other', revision, about: key }]
      : []
  })
}
