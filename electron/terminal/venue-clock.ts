import type { Order } from '#shared/orders/order'
import { type Replica, type ReplicaState, settingOf } from '../data/replica'
import type { Clock } from '../platform/clock'
import { type ClockReading, type ClockVote, isSameTime, noVote, voteOn } from './clock-deviations'

/** If this terminal's own heartbeat is older than this, the replica is lagging, and the other heartbeats are old too. */
const freshMs = 10_000
/** Every running terminal sends a heartbeat within this time. */
const heardWithinMs = 3_000
/** Clocks may differ or be set by this much. It is more than the hour by which people get daylight saving time wrong. */
export const toleratedMs = 90 * 60_000
/** A date that is further than this from the last trusted time is not believed until an admin confirms it. */
export const longestGapMs = 180 * 86_400_000
/** A date that is further ahead than this is much more likely to be wrong than to follow a closure. */
const longestClosureMs = 730 * 86_400_000

/** How far the computer's clock has been set, and whether that is taken to have put a fast clock right. */
type ClockJump = { byMs: number; isCorrection?: boolean | undefined }

/** The clock that every service is given. `now` is the venue's time, even if this computer's clock is wrong. */
export interface VenueClock extends Clock {
  /** The uncorrected clock, for heartbeats and for checking clocks. */
  readonly computer: Clock
  /** The time that the computers agree on, however implausible. An admin is asked to confirm this time. */
  readonly voted: Clock
  /** How far the venue's time is ahead of this computer's clock. It is 0 unless that clock is known to be wrong. */
  offsetMs(): number
  deviations(): ClockVote['deviations']
  /**
   * Compares the heartbeats for as long as the replica lives. Resolves once the time is settled enough to sell by.
   * @param recordedMs the time of this till's latest record, before which time never resumes
   */
  follow(replica: Replica, terminalId: string, recordedMs?: number): Promise<void>
  /** Ignores a jump of the computer's clock, unless it is a correction. @param measure the jump, until it is undone or confirmed */
  discount(measure: () => ClockJump | undefined): void
}

/** The last trusted time. Without one, no clock counts as plausible, and each computer keeps its own. */
const passedMs = (state: ReplicaState): number => Date.parse(settingOf(state, 'date')?.trustedAt ?? '')

export function createVenueClock(computer: Clock): VenueClock {
  const readings = new Map<string, ClockReading>()
  const originOf = (clock: Clock) => clock.now() - clock.monotonic()
  let vote = noVote
  let computerOriginMs = originOf(computer)
  let trusted = { atMs: Number.NaN, resumesAtMs: Number.NaN, readAt: 0 }
  /** Once the computer's clock has shown the trusted time, it can fall behind only by a jump, which is measured. */
  let hasKeptTime = false
  let measureJump = (): ClockJump | undefined => undefined
  let jump: ClockJump | undefined

  /** Everything is measured from the computer's clock, so nothing holds once that clock has been set. */
  function currentVote(): ClockVote {
    const originMs = originOf(computer)
    if (!isSameTime(originMs, computerOriginMs)) {
      readings.clear()
      vote = noVote
      jump = measureJump()
    }
    computerOriginMs = originMs
    return vote
  }

  /** A heartbeat carries the time at which it was sent, so it must be read as soon as it arrives. */
  function hear(arrived: Iterable<string>, state: ReplicaState, ownId: string): void {
    const { presences } = state
    const before = currentVote()
    const aheadMsOf = (id: string) => Date.parse(presences.get(id)?.clock ?? '') - computer.now()
    for (const terminalId of [...arrived, ownId]) {
      const aheadMs = terminalId === ownId ? 0 : Math.round(aheadMsOf(terminalId) / 1_000) * 1_000
      readings.set(terminalId, { terminalId, host: presences.get(terminalId)?.host ?? '', aheadMs })
    }
    for (const terminalId of readings.keys()) if (!presences.has(terminalId)) readings.delete(terminalId)
    const isFresh = Math.abs(aheadMsOf(ownId)) < freshMs
    if (isFresh) vote = voteOn([...readings.values()], before, passedMs(state) - computer.now() - freshMs)
  }

  function readTrusted(state: ReplicaState, recordedMs = 0): void {
    const atMs = passedMs(state)
    if (Object.is(atMs, trusted.atMs)) return
    hasKeptTime ||= Math.abs(computer.now() - atMs) <= toleratedMs
    trusted = { atMs, resumesAtMs: Math.max(atMs, recordedMs), readAt: computer.monotonic() }
    jump = measureJump()
  }

  const voted: Clock = {
    now: () => computer.now() + currentVote().offsetMs,
    monotonic: () => computer.monotonic(),
    after: (ms, callback) => computer.after(ms, callback),
  }

  /**
   * How far the voted time is from the time that continues from before a jump, or from the last trusted time if it is
   * behind that or years ahead. Sales would otherwise keep the wrong date, and could change the figures of a past day.
   */
  function lostMs(nowMs: number): number {
    const ignoredMs = jump && !jump.isCorrection && vote.offsetMs === 0 ? -jump.byMs : 0
    const gapMs = nowMs + ignoredMs - trusted.atMs
    // A majority or a correction suggests that the last trusted time came from a fast clock.
    const mayLagMs = hasKeptTime || vote.isBacked || jump?.isCorrection ? longestGapMs : toleratedMs
    if (!(gapMs < -mayLagMs || gapMs > longestClosureMs)) return ignoredMs
    return Math.ceil((trusted.resumesAtMs + computer.monotonic() - trusted.readAt - nowMs) / 1_000) * 1_000
  }

  const clock: VenueClock = {
    ...voted,
    computer,
    voted,
    now() {
      const nowMs = voted.now()
      return nowMs + lostMs(nowMs)
    },
    offsetMs: () => currentVote().offsetMs + lostMs(voted.now()),
    deviations: () => currentVote().deviations,
    discount(measure) {
      measureJump = measure
      jump = measure()
    },
    follow: (replica, terminalId, recordedMs) =>
      new Promise(resolve => {
        const settleIfHeard = () => {
          const unheard = [...replica.state.presences].filter(([id]) => !readings.has(id))
          if (unheard.every(([, { clock }]) => isSameTime(Date.parse(clock), computer.now()))) resolve()
        }
        let listedOriginMs = originOf(clock)
        readTrusted(replica.state, recordedMs)
        replica.onChange(({ presences, anew, kinds }) => {
          if (anew || kinds.has('config')) readTrusted(replica.state)
          // A snapshot's heartbeats may be old ones from tills that have since stopped.
          if (presences.size === 0 || anew) return
          hear(presences, replica.state, terminalId)
          jump = measureJump()
          // If the computer that this one follows is switched off, time continues from here.
          if (vote.offsetMs !== 0 && lostMs(voted.now()) === 0)
            trusted = { ...trusted, resumesAtMs: voted.now(), readAt: computer.monotonic() }
          settleIfHeard()
          // Which events are listed depends on the time.
          if (!isSameTime(originOf(clock), listedOriginMs)) replica.events.startOver()
          listedOriginMs = originOf(clock)
        })
        settleIfHeard()
        setTimeout(resolve, heardWithinMs).unref()
      }),
  }
  return clock
}

/**
 * The age of the order's timestamp `at`, in milliseconds. It is measured by the time that its writer keeps, because a
 * 0.11.0 till stamps with its own clock, however wrong. If that terminal is not running, the venue's time is used.
 */
export function agoMs(
  { terminalId: madeAt, steps = [] }: Pick<Order, 'terminalId' | 'steps'>,
  at: string,
  presences: ReplicaState['presences'],
  own: { terminalId: string; nowMs: number },
): number {
  const writtenBy = steps.find(step => step.at === at)?.terminalId ?? madeAt
  const writer = writtenBy === own.terminalId ? undefined : presences.get(writtenBy)
  return (writer ? Date.parse(writer.clock) + (writer.offsetMs ?? 0) : own.nowMs) - Date.parse(at)
}

/**
 * The earliest time shown by this terminal's clock or by any live terminal's last heartbeat. A deadline before this time
 * has passed on every clock, so a wrong clock can make an expiry late, but never early.
 */
export function slowestClockMs(presences: ReadonlyMap<string, { clock: string }>, nowMs: number): number {
  let slowest = nowMs
  for (const { clock } of presences.values()) slowest = Math.min(slowest, Date.parse(clock))
  return slowest
}
