import { useState } from 'react'
import { newId } from '#shared/base/ids'
import { isRefusal } from '#shared/contract/refusals'
import type { MoveCandidate } from '#shared/moves/contract'
import { terminal } from '../../transport'
import { useAction } from '../../ui/use-action'
import { useRead } from '../../ui/use-latest'
import type { MoveTargetOption } from './targets'

/** Whether no customer loses a seat and the only obstacle, if any, is a sale in progress. */
export const needsNoChoice = ({ effects }: MoveCandidate): boolean =>
  effects.tickets.displaced === 0 && effects.obstacles.every(({ kind }) => kind === 'held')

/** Loads the performances that could move to `target`, and moves several of them in sequence. */
export function useRun({ plan }: MoveTargetOption) {
  const { answer: listed, state: reading, run: reread } = useRead(() => terminal.moves.candidates({ plan }))
  const [moved, setMoved] = useState<readonly MoveCandidate[]>([])
  const [failures, setFailures] = useState<ReadonlyMap<string, unknown>>(new Map())
  const moving = useAction(async (performances: readonly MoveCandidate[]) => {
    setFailures(new Map())
    for (const performance of performances) {
      const { eventId } = performance
      try {
        // A retry can safely use a new id, because the terminal refuses to move a performance that is already on the
        // plan.
        await terminal.moves.move({ operationId: newId(), eventId, plan, choices: [] })
        setMoved(before => [...before, performance])
      } catch (failure) {
        setFailures(before => new Map(before).set(eventId, failure))
        if (!isRefusal(failure, 'NOT_MOVED')) break
      }
    }
    await reread()
  })
  return { listed, reading, moving, moved, failures }
}
