import { randomUUID } from 'node:crypto'
import type { Message } from '#shared/base/message'
import { type DiskPhase, stoppedPhases } from '#shared/base/stopped-phases'
import type { TerminalStatus } from '#shared/base/system-contract'
import { majorityOf } from '#shared/cluster/quorum'
import { coded } from '#shared/languages/coded'
import type { HealthWatch, MonitoredNode } from '../cluster/etcd/health'
import { Feed, type Replica, type ReplicaState } from '../data/replica'
import { platform } from '../platform/os'
import { type Confirmations, createConfirmations } from './confirmations'
import type { Beat } from './presence'
import { doubtToShow } from './trusted-date'
import type { VenueClock } from './venue-clock'

/** The replica counts as stale if this terminal's own heartbeat has not appeared in it for this long. */
const staleAfterMs = 10_000
const lookEveryMs = 1_000

type Failing = Extract<Beat, { confirmed: false }>

/** This terminal's status, as every window shows it. */
export interface StatusBoard {
  readonly feed: Feed<TerminalStatus, TerminalStatus>
  readonly current: TerminalStatus
  /** Reports the current startup activity, as a sentence. */
  starting(doing: Message): void
  /** Reports why this terminal's own nodes failed to start. A user has to decide what to do. */
  notStarted(why: Message): void
  /** Reports that no node admits this terminal, with each node's reason. Omit `nodes` if access was permanently revoked. */
  keptOut(nodes?: TerminalStatus['nodes']): void
  beat(beat: Beat): void
  /** Reports the result of the latest check of this terminal's disk. */
  disk(fault: DiskPhase | undefined): void
  recovering(isUnderWay: boolean): void
  makingRoom(isUnderWay: boolean): void
  secondCluster(heard: TerminalStatus['secondCluster']): void
  /**
   * What the host should do after the last window is closed. A till that runs the nodes opens another window to ask for
   * confirmation. If that window is closed without an answer, the till keeps running in the background. The kiosk never
   * asks: it exits unless other tills sell through it, and never runs hidden.
   */
  afterLastWindow(isForAudience?: boolean): 'end' | 'ask' | 'stay'
  /**
   * Shows the confirmation prompt in the last window, if a prompt is needed. For hosts that can keep that window open.
   * @returns whether the prompt was shown
   */
  askBeforeClosing(): boolean
  stayOpen(): void
  newerVersion(version: string | undefined): void
  readonly confirmations: Confirmations
  /** Starts following the cluster's state. */
  attach(source: { health: HealthWatch; replica: Replica; terminalId: string }): void
  close(): void
}

export function createStatusBoard(clock: VenueClock): StatusBoard {
  const epoch = randomUUID()
  let changes = 0
  let status: TerminalStatus = {
    phase: 'starting',
    starting: coded.start.begun(),
    since: new Date(clock.now()).toISOString(),
    nodes: [],
    revision: 0,
    welcomeRevision: 0,
    unreadable: 0,
    clockDeviations: [],
    system: platform.name,
  }
  const feed = new Feed<TerminalStatus, TerminalStatus>(() => ({ epoch, revision: changes, value: status }))
  const confirmations = createConfirmations(clock)
  const stops: (() => void)[] = []
  /** The last heartbeat, if it failed, and the number of failures in a row. */
  let failing: (Failing & { times: number }) | undefined
  /** The heartbeat that found the store full. Kept until a heartbeat is confirmed or refused for another reason. */
  let full: typeof failing
  let hasSaved = false
  let wasLost = false
  let isShutOut = false
  let diskFault: DiskPhase | undefined
  let isRecovering = false
  let ownBeatSeenAt = clock.monotonic()
  let look = () => {}
  /** The other running tills. Undefined unless this till runs their nodes. */
  let sellingByUs = (): string[] | undefined => undefined

  /** The time at which selling stopped, if it has not resumed. The reason may have changed since then. */
  let stoppedAt: string | undefined
  const begin = (phase: TerminalPhase): string => {
    const now = new Date(clock.now()).toISOString()
    if (phase === 'selling') stoppedAt = undefined
    if (!stoppedPhases.includes(phase)) return now
    stoppedAt ??= now
    return stoppedAt
  }

  const set = (next: Partial<TerminalStatus>) => {
    const since = next.phase && next.phase !== status.phase ? begin(next.phase) : status.since
    const changed = { ...status, ...next, since }
    if (JSON.stringify(changed) === JSON.stringify(status)) return
    status = changed
    feed.publish(++changes, status)
  }

  const every = (ms: number, work: () => void | Promise<void>) => {
    let stop = () => {}
    let ended = false
    const next = () => {
      stop = clock.after(ms, async () => {
        await work()
        if (!ended) next()
      })
    }
    next()
    stops.push(() => {
      ended = true
      stop()
    })
  }

  return {
    feed,
    confirmations,
    get current() {
      return status
    },
    starting: doing => set({ phase: 'starting', starting: doing, nodes: [] }),
    notStarted: why => set({ notStarted: why }),
    keptOut(nodes) {
      isShutOut = nodes === undefined
      set({ phase: 'kept-out', starting: undefined, ...(nodes && { nodes }) })
    },
    beat(beat) {
      failing = beat.confirmed ? undefined : { ...beat, times: (failing?.times ?? 0) + 1 }
      if (!failing || failing.failure.reason === 'no-space') full = failing
      else if (failing.failure.kind === 'refused') full = undefined
      hasSaved ||= beat.confirmed
      if (beat.confirmed) confirmations.add(beat.ms)
      look()
    },
    disk(fault) {
      diskFault = fault
      look()
    },
    recovering(isUnderWay) {
      isRecovering = isUnderWay
      look()
    },
    makingRoom: isUnderWay => set({ isMakingRoom: isUnderWay || undefined }),
    secondCluster(secondCluster) {
      if (JSON.stringify(secondCluster) === JSON.stringify(status.secondCluster)) return
      set({ secondCluster })
      look()
    },
    afterLastWindow(isForAudience) {
      const others = sellingByUs()
      if (!others) return 'end'
      if (isForAudience) return others.length > 0 ? 'ask' : 'end'
      set({ closing: status.closing ? undefined : others })
      return status.closing ? 'ask' : 'stay'
    },
    askBeforeClosing() {
      const others = status.closing ? undefined : sellingByUs()
      if (others) set({ closing: others })
      return others !== undefined
    },
    newerVersion: newerVersion => set({ newerVersion }),
    stayOpen: () => set({ closing: undefined }),
    attach({ health, replica, terminalId }) {
      ownBeatSeenAt = clock.monotonic()
      sellingByUs = () =>
        replica.state.presences.get(terminalId)?.runsNodes || status.nodesAt?.terminalId === terminalId
          ? [...replica.state.presences.keys()].filter(id => id !== terminalId).sort()
          : undefined
      stops.push(
        replica.onChange((touched, revision) => {
          if (touched.presences.has(terminalId)) ownBeatSeenAt = clock.monotonic()
          if (touched.presences.size > 0) {
            const { presences } = replica.state
            set({
              nodesAt: nodesAtAfter(
                status.nodesAt,
                presences,
                presences.has(terminalId) && status.phase !== 'full',
              ),
            })
          }
          if (touched.welcome) set({ welcomeRevision: revision })
          if (touched.unreadable || touched.welcome) look()
        }),
      )
      look = () => {
        const stale = clock.monotonic() - ownBeatSeenAt > staleAfterMs
        const syncedAt = new Date(clock.now() - (clock.monotonic() - ownBeatSeenAt)).toISOString()
        const silent = health.nodes.filter(({ status }) => status?.answers === false).length
        const nodes = health.nodes.flatMap(nodeOf)
        // If the store is full, selling would not resume after the election anyway.
        const staysFull = full && nodes.filter(({ answers }) => answers).length >= majorityOf(nodes.length)
        const ofNodes = staysFull ? 'full' : phaseOf(health.quorum, failing, silent, stale)
        const ofCluster = isShutOut ? 'kept-out' : ofNodes
        const isFresh = ofCluster === 'selling' || ofCluster === 'electing'
        // A full disk also stops the nodes on it, so that fault takes priority. Recovery needs a cluster that accepts
        // writes.
        const waits = (isRecovering || status.secondCluster?.isStopped) && (isFresh || ofCluster === 'stale')
        const phase = diskFault ?? (waits ? 'recovering' : ofCluster)
        const confirmMs = confirmations.nowMs
        set({
          phase,
          starting: undefined,
          wasStoppedAtStart: (full && !hasSaved) || undefined,
          ...(confirmMs !== undefined && { confirmMs: Math.round(confirmMs) }),
          // Do not update a fresh replica's revision every second: nothing on the screen would change.
          revision: isFresh ? status.revision : replica.state.revision,
          syncedAt: isFresh ? undefined : (status.syncedAt ?? syncedAt),
          unreadable: replica.state.unreadable.size,
          dateDoubt: doubtToShow(
            { replica, clock: clock.voted },
            clock.deviations().map(({ aheadMs }) => aheadMs),
          ),
          clockDeviations: clock.deviations(),
          clockOffsetMs: clock.offsetMs() || undefined,
          nodes,
        })
      }
      stops.push(
        health.onChange(() => {
          // A write that failed for lack of quorum is irrelevant once quorum is back. The next write determines the
          // status.
          if (health.quorum === 'lost') wasLost = true
          else if (wasLost && health.quorum === 'there') {
            wasLost = false
            if (failing?.failure.kind !== 'refused') failing = full
          }
          look()
        }),
      )
      look()
      every(lookEveryMs, look)
    },
    close() {
      for (const stop of stops) stop()
    },
  }
}

type TerminalPhase = TerminalStatus['phase']

/** Determines the till's current phase, checking the worst conditions first. */
function phaseOf(
  quorum: HealthWatch['quorum'],
  failing: (Failing & { times: number }) | undefined,
  silent: number,
  stale: boolean,
): TerminalPhase {
  if (quorum === 'lost') return 'no-quorum'
  if (failing?.failure.reason === 'no-space') return 'full'
  if (failing?.failure.reason === 'corrupt') return 'corrupt'
  if (failing?.failure.kind === 'refused') return 'refused'
  // Each lost response may be due to one dead node. The other nodes will handle the next write.
  if (quorum === 'electing' || (failing && failing.times <= Math.max(1, silent))) return 'electing'
  if (failing) return 'no-quorum'
  return stale ? 'stale' : 'selling'
}

/** Omits a node that is non-voting or cannot be queried from here, since selling does not depend on it. */
function nodeOf({ name, endpoint, votes, status, findings }: MonitoredNode): TerminalStatus['nodes'] {
  if (endpoint === undefined || !status || !votes) return []
  if (!status.answers) return [{ name, endpoint, answers: false, leader: false, problem: status.problem }]
  const { leader = false, version } = status
  return [{ name, endpoint, answers: true, leader, version, findings: [...findings] }]
}

/**
 * The terminal that runs the nodes, according to the heartbeats. If it has shut down, returns the last one known.
 * @param takesBeats whether a running terminal can maintain its presence, which is impossible when the store is full
 */
function nodesAtAfter(
  before: TerminalStatus['nodesAt'],
  presences: ReplicaState['presences'],
  takesBeats: boolean,
): TerminalStatus['nodesAt'] {
  for (const [terminalId, { runsNodes }] of presences) if (runsNodes) return { terminalId, isClosed: false }
  // A till that is still running without its nodes has handed them over to its node agent.
  return before && !presences.has(before.terminalId)
    ? { ...before, isClosed: before.isClosed || takesBeats }
    : undefined
}
