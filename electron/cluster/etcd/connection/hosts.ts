import { setTimeout as pause } from 'node:timers/promises'
import type { IResponseHeader } from 'etcd3'
import { ClusterFailure } from '../model'
import { classify } from './classify'
import type { GrpcCallOptions } from './client'
import type { Host } from './host'
import { limits } from './limits'

type EtcdResponse = { header: IResponseHeader } | { clusterId: string }

const clusterOf = (answer: EtcdResponse) => ('header' in answer ? answer.header.cluster_id : answer.clusterId)

/** Sends one request to one member. */
export type Send<T extends EtcdResponse> = (host: Host, options: GrpcCallOptions) => Promise<T>

/** The reason is deliberately not `closed`, so that a watch continues on another member. */
const retired = () => new ClusterFailure('unavailable', 'The member is not asked any more')

/** Chooses a member for each call, and falls back to another if the first does not accept it. */
export class Hosts {
  #hosts: readonly Host[] = []
  #retired = new Set<Host>()
  #make: (endpoint: string, onUsable: () => void) => Host
  #onAnswer: (clusterId: string) => void
  #waiting = new Set<() => void>()
  #closed = false

  /** @param onAnswer called with the cluster id from every response. */
  constructor(make: (endpoint: string, onUsable: () => void) => Host, onAnswer: (clusterId: string) => void) {
    this.#make = make
    this.#onAnswer = onAnswer
  }

  /**
   * Switches to these endpoints, in this order. Calls in flight on a removed host are given time to finish.
   * @param anew set this if the route to the remaining hosts has changed, so that they reconnect too
   */
  use(endpoints: readonly string[], anew = false): void {
    if (this.#closed) return
    const before = this.#hosts
    const known = anew ? [] : before
    this.#hosts = endpoints.map(
      endpoint => known.find(host => host.endpoint === endpoint) ?? this.#make(endpoint, () => this.#wake()),
    )
    for (const host of before) {
      if (this.#hosts.includes(host)) continue
      this.#retired.add(host)
      const end = () => this.#retired.delete(host) && host.close(retired())
      setTimeout(end, limits.retiredAfterMs).unref()
    }
  }

  get all(): readonly Host[] {
    return this.#hosts
  }

  /** Retries until a member answers or rejects the read, for at most `patienceMs` plus one round of the members. */
  read<T extends EtcdResponse>(send: Send<T>, deadlineMs: number): Promise<T> {
    // An unresponsive member may use up the whole of a long deadline. Leave time for the others to answer a probe
    // afterwards.
    const patienceMs = Math.max(limits.patienceMs.read, deadlineMs + limits.deadlineMs.probe)
    return this.#call('read', send, deadlineMs, patienceMs)
  }

  /**
   * Reads from the first member to respond, even if it is partitioned from the others, so the result may be stale.
   * @throws ClusterFailure if no member responds within `deadlineMs`
   */
  async readOld<T extends EtcdResponse>(send: Send<T>, deadlineMs: number): Promise<T> {
    // Members marked as down are asked only if no other member answers.
    const ask = (host: Host) => send(host, { deadline: Date.now() + deadlineMs })
    const up = this.#hosts.filter(host => !host.isDown)
    return this.#firstOf(up.map(ask)).catch(() => this.#firstOf(this.#hosts.map(ask)))
  }

  /**
   * Queries all members concurrently, so that unresponsive ones cause no delay. Retries members that have no leader yet.
   * @throws ClusterFailure if no member responds within `deadlineMs`
   */
  readAtOnce<T extends EtcdResponse>(send: Send<T>, deadlineMs: number): Promise<T> {
    const deadline = Date.now() + deadlineMs
    const insist = async (host: Host): Promise<T> => {
      try {
        return await send(host, { deadline })
      } catch (error) {
        const isOver = this.#closed || Date.now() + limits.pauseBetweenRoundsMs >= deadline
        if (isOver || classify(error, 'read').failure.kind === 'refused') throw error
        await pause(limits.pauseBetweenRoundsMs)
        return insist(host)
      }
    }
    return this.#firstOf(this.#hosts.map(insist))
  }

  async #firstOf<T extends EtcdResponse>(answers: readonly Promise<T>[]): Promise<T> {
    const answer = await Promise.any(answers).catch(({ errors: [first] }: AggregateError) => {
      throw classify(first, 'read').failure
    })
    this.#onAnswer(clusterOf(answer))
    return answer
  }

  /** Sends a write exactly once. Another member is tried only if the previous member definitely did not accept the write. */
  write<T extends EtcdResponse>(send: Send<T>, deadlineMs: number): Promise<T> {
    return this.#call('write', send, deadlineMs, limits.patienceMs.write)
  }

  async #call<T extends EtcdResponse>(
    kind: 'read' | 'write',
    send: Send<T>,
    deadlineMs: number,
    patienceMs: number,
  ): Promise<T> {
    const giveUpAt = performance.now() + patienceMs
    let failure: ClusterFailure | undefined
    const asked = new Set<Host>()
    while (!this.#closed) {
      const host = this.#hosts.find(each => each.usable && !asked.has(each))
      if (!host) {
        if (performance.now() >= giveUpAt)
          throw failure ?? new ClusterFailure('unavailable', 'No member of the cluster answers')
        await this.#nextRound(giveUpAt)
        asked.clear()
        continue
      }
      asked.add(host)
      let answer: T
      const deadline = Date.now() + deadlineMs
      try {
        answer = await send(host, { deadline })
      } catch (error) {
        const verdict = classify(error, kind)
        failure = verdict.failure
        if (verdict.hostIsDown) host.markDown(failure.message)
        // Probe all members, because several may be frozen, and trying them in turn would mean a timeout for each.
        if (verdict.hostIsDown && Date.now() >= deadline) for (const each of this.#hosts) each.doubt()
        if (failure.kind !== 'unavailable') throw failure
        continue
      }
      this.#onAnswer(clusterOf(answer))
      return answer
    }
    throw new ClusterFailure('unavailable', 'The connection is closed', 'closed', { cause: failure })
  }

  /** Pauses briefly after the members have rejected a call. If all are down, waits for the first to recover. */
  async #nextRound(giveUpAt: number): Promise<void> {
    if (this.#hosts.some(host => host.usable)) return pause(limits.pauseBetweenRoundsMs)
    await new Promise<void>(resolve => {
      const end = () => {
        clearTimeout(timer)
        this.#waiting.delete(end)
        resolve()
      }
      const timer = setTimeout(end, Math.max(0, giveUpAt - performance.now()))
      this.#waiting.add(end)
    })
  }

  #wake(): void {
    for (const end of [...this.#waiting]) end()
  }

  /** Chooses a member for a watch, preferring one that is responding and is not the one that just failed. */
  prefer(avoid: string | undefined): Host {
    const up = this.#hosts.filter(host => !host.isDown)
    const choice = up.find(host => host.endpoint !== avoid) ?? up[0] ?? this.#hosts[0]
    if (!choice) throw new Error('A connection needs at least one endpoint')
    return choice
  }

  close(): void {
    this.#closed = true
    for (const host of [...this.#hosts, ...this.#retired]) host.close()
    this.#retired.clear()
    this.#wake()
  }
}
