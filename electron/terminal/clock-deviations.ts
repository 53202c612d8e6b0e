import type { TerminalStatus } from '#shared/base/system-contract'
import type { ReplicaState } from '../data/replica'

/** A heartbeat cannot reliably show a smaller clock difference. */
const toleratedMs = 5_000

/** How far a terminal's clock is ahead of this one's, in whole seconds; negative if it is behind. */
export interface Ahead {
  terminalId: string
  aheadMs: number
}

const byTerminal = (a: Ahead, b: Ahead) => (a.terminalId < b.terminalId ? -1 : 1)

/**
 * Which terminals' clocks differ from this one's. A heartbeat carries the time at which it was sent, so call this as soon
 * as it arrives.
 * @param changed the terminals whose heartbeats have just arrived
 */
export function differencesAfter(
  before: readonly Ahead[],
  changed: ReadonlySet<string>,
  presences: ReplicaState['presences'],
  own: { terminalId: string; nowMs: number },
): Ahead[] {
  const kept = before.filter(({ terminalId }) => !changed.has(terminalId))
  const seen = [...changed].flatMap(terminalId => {
    const presence = presences.get(terminalId)
    if (!presence || terminalId === own.terminalId) return []
    const aheadMs = Math.round((Date.parse(presence.clock) - own.nowMs) / 1_000) * 1_000
    return Math.abs(aheadMs) > toleratedMs ? [{ terminalId, aheadMs }] : []
  })
  return [...kept, ...seen].sort(byTerminal)
}

/**
 * Finds the clocks that are wrong, meaning that they differ from the median. If the two middle clocks disagree, for
 * example when there are only two terminals, there is no way to tell which is wrong, so only the differences are
 * reported.
 * @param differing the clocks that differ from this terminal's; all other running terminals agree with this one
 */
export function deviationsOf(
  differing: readonly Ahead[],
  running: Iterable<string>,
  ownId: string,
): TerminalStatus['clockDeviations'] {
  const aheadOf = (id: string) => differing.find(({ terminalId }) => terminalId === id)?.aheadMs ?? 0
  const all = [...new Set([ownId, ...running])].map(terminalId => ({
    terminalId,
    aheadMs: aheadOf(terminalId),
  }))
  const sorted = all.map(({ aheadMs }) => aheadMs).sort((a, b) => a - b)
  const middle = sorted[Math.floor((all.length - 1) / 2)] ?? 0
  const otherMiddle = sorted[Math.floor(all.length / 2)] ?? 0
  if (otherMiddle - middle > toleratedMs) return differing.map(each => ({ ...each, isSure: false }))
  return all
    .map(({ terminalId, aheadMs }) => ({ terminalId, aheadMs: aheadMs - middle, isSure: true }))
    .filter(({ aheadMs }) => Math.abs(aheadMs) > toleratedMs)
    .sort(byTerminal)
}
