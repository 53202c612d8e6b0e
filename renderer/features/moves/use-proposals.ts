import { useEffect, useState } from 'react'
import type { MoveChoices, MoveParty } from '#shared/moves/contract'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { useAction } from '../../ui/use-action'
import { useLatest } from '../../ui/use-latest'
import type { MoveTargetOption } from './targets'

/** The polling interval while something is blocking the move. */
const againMs = 2_000

const choicesOf = (parties: readonly MoveParty[]): MoveChoices =>
  parties.map(({ partyId, proposals, chosen }) => ({
    partyId,
    seats: (proposals[chosen]?.seats ?? []).map(({ areaId, slot }) => ({ areaId, slot })),
  }))

/** Loads the proposals for one move, tracks the manager's choices and submits them. */
export function useProposals(
  eventId: string,
  { plan }: MoveTargetOption,
  onChanged: (unsold: readonly string[]) => Promise<void>,
) {
  const [read] = useState(() => (choices: MoveChoices) => terminal.moves.preview({ eventId, plan, choices }))
  const { answer: preview, state, run: ask } = useLatest(read)
  // A choice is shown optimistically until the till responds. The response includes new proposals for any party that lost
  // seats to this choice.
  const [picked, setPicked] = useState<{ of: typeof preview; parties: MoveParty[] }>()
  const parties = (picked?.of === preview ? picked?.parties : preview?.parties) ?? []
  const [ids] = useState(createTryIds)

  useEffect(() => void ask([]), [ask])
  useEffect(() => {
    const waits = state.status === 'failed' || (state.status === 'idle' && preview?.obstacles.length)
    const timer = waits ? setTimeout(() => ask(choicesOf(preview?.parties ?? [])), againMs) : undefined
    return () => clearTimeout(timer)
  }, [ask, preview, state])

  const accepting = useAction(async () => {
    const choices = choicesOf(parties)
    try {
      await ids.send(terminal.moves.move, { eventId, plan, choices })
    } catch (failure) {
      void ask(choices)
      throw failure
    } finally {
      // Reload even after a refusal, since another manager may have moved the performance.
      await onChanged(preview?.unsold ?? [])
    }
  })

  function choose(party: MoveParty, chosen: number): void {
    if (accepting.busy || chosen === party.chosen || !party.proposals[chosen]) return
    const next = parties.map(one => (one === party ? { ...one, chosen } : one))
    setPicked({ of: preview, parties: next })
    void ask(choicesOf(next))
  }

  return { preview, parties, reading: state, accepting, choose }
}
