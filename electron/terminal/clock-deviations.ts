import type { TerminalStatus } from '#shared/base/system-contract'

/** A heartbeat cannot reliably show a smaller clock difference. */
const toleratedMs = 5_000
/** Clocks that differ by less than this agree, and neither is corrected. */
const sameTimeMs = 60_000

export const isSameTime = (oneMs: number, otherMs: number): boolean => Math.abs(oneMs - otherMs) < sameTimeMs

/** How far a terminal's clock is ahead of this computer's, in whole seconds; negative if it is behind. */
export interface ClockReading {
  terminalId: string
  host: string
  aheadMs: number
}

/** The outcome of comparing the running terminals' clocks. */
export interface ClockVote {
  /** How far the venue's time is ahead of this computer's clock. */
  offsetMs: number
  /** Whether a majority has backed that time, now or earlier. */
  isBacked: boolean
  deviations: TerminalStatus['clockDeviations']
}

export const noVote: ClockVote = { offsetMs: 0, isBacked: false, deviations: [] }

/** One clock for each computer, earliest first. If the clocks under one host name differ, several computers share that name. */
function clocksOfComputers(readings: readonly ClockReading[]): number[] {
  return [...new Set(readings.map(({ host }) => host))]
    .map(name => readings.flatMap(({ host, aheadMs }) => (host === name ? aheadMs : [])))
    .flatMap(clocks => (isSameTime(Math.min(...clocks), Math.max(...clocks)) ? Math.max(...clocks) : clocks))
    .sort((a, b) => a - b)
}

/**
 * Decides the venue's time, and which clocks are wrong. See "Wrong clocks" in docs/internals/recovery.md.
 * @param readings include this terminal's own
 * @param passedMs a time that the venue is known to have reached, measured like the readings
 */
export function voteOn(readings: readonly ClockReading[], before: ClockVote, passedMs: number): ClockVote {
  const clocks = clocksOfComputers(readings)
  const median = clocks[Math.floor((clocks.length - 1) / 2)] ?? 0
  const hasMajority = clocks.filter(ms => isSameTime(ms, median)).length > Math.max(1, clocks.length / 2)
  const isBacked = hasMajority || before.isBacked
  const chosenMs = hasMajority ? median : withoutMajority(clocks, before, passedMs)
  const offsetMs = steadied(chosenMs, before.offsetMs)
  const isSure = (hasMajority && clocks.length > 2) || (isBacked && offsetMs !== 0)
  const deviations = readings
    .map(({ terminalId, aheadMs }) => ({ terminalId, aheadMs: aheadMs - (isSure ? chosenMs : 0), isSure }))
    .filter(({ aheadMs }) => Math.abs(aheadMs) > toleratedMs)
    .sort((a, b) => (a.terminalId < b.terminalId ? -1 : 1))
  return { offsetMs, isBacked, deviations }
}

/** An earlier decision stands. Otherwise, the earliest clock that can be right wins, so that no sale ends early. */
function withoutMajority(clocks: number[], before: ClockVote, passedMs: number): number {
  if (before.isBacked) return before.offsetMs
  const followed =
    before.deviations.length > 0 ? clocks.find(ms => isSameTime(ms, before.offsetMs)) : undefined
  return followed ?? clocks.find(ms => ms >= passedMs) ?? 0
}

/** Ignores the noise in the readings, so that timestamps do not jump back and forth. */
function steadied(offsetMs: number, beforeMs: number): number {
  if (isSameTime(offsetMs, beforeMs)) return beforeMs
  return isSameTime(offsetMs, 0) ? 0 : offsetMs
}
