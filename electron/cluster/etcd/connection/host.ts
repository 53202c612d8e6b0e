import { Etcd3, type IRangeRequest } from 'etcd3'
import type { Log } from '../../../platform/logging/log'
import type { Credentials } from '../access/model'
import { ClusterFailure } from '../model'
import { classify } from './classify'
import { clientOptions, decodedBy, type GrpcCallOptions } from './client'
import { limits } from './limits'
import { StreamClient } from './stream-client'

export interface HostOptions {
  endpoint: string
  credentials?: Credentials | undefined
  log: Log
  /** Sends a request that only a member with a quorum can answer, and rejects if it fails. */
  probe(host: Host): Promise<unknown>
  onUsable(): void
}

/**
 * One member, with its clients and its circuit breaker. An unresponsive host gets no calls until it answers a probe. A
 * frozen member therefore causes only one timeout, and a customer's call is never used to test whether the member has
 * recovered.
 */
export class Host {
  readonly endpoint: string
  /** The client for calls with a deadline. A missed deadline resets this client's channels. */
  readonly calls: CallClient
  #closing = new AbortController()
  #options: HostOptions
  #state: 'usable' | 'doubted' | 'broken' | 'closed' = 'usable'
  #timer: NodeJS.Timeout | undefined
  #isBusy = false

  constructor(options: HostOptions) {
    this.#options = options
    this.endpoint = options.endpoint
    this.calls = new CallClient(clientOptions(options.endpoint, options.credentials))
  }

  /**
   * Creates a separate client for one long stream, because resetting the shared client would end the stream. The caller
   * must close the client.
   * @throws ClusterFailure `closed`
   */
  clientForStream(): StreamClient {
    this.closing.throwIfAborted()
    return new StreamClient(clientOptions(this.endpoint, this.credentials))
  }

  /** Sends a call that may take minutes. A dedicated client ensures that the call survives when another call times out. */
  async longCall<T>(send: (client: Pick<StreamClient, 'kv' | 'maintenance'>) => Promise<T>): Promise<T> {
    const client = this.clientForStream()
    const close = () => client.close()
    this.closing.addEventListener('abort', close)
    try {
      return await send(client)
    } finally {
      this.closing.removeEventListener('abort', close)
      close()
    }
  }

  /** Routes calls away from this member during work that makes it unresponsive. */
  async spareDuring<T>(work: () => Promise<T>): Promise<T> {
    this.#isBusy = true
    try {
      return await work()
    } finally {
      this.#isBusy = false
      this.#options.onUsable()
    }
  }

  get credentials(): Credentials | undefined {
    return this.#options.credentials
  }

  /**
   * Aborts with a ClusterFailure. The reason is `closed` if the whole connection was closed, but not if only this host
   * was retired.
   */
  get closing(): AbortSignal {
    return this.#closing.signal
  }

  get usable(): boolean {
    return this.#state === 'usable' && !this.#isBusy
  }

  /** Whether the host failed to answer its last request, or is known to be busy. */
  get isDown(): boolean {
    return this.#state === 'broken' || this.#isBusy
  }

  /** Opens the circuit breaker, which closes again when the host answers a probe. */
  markDown(why: string): void {
    const wasUsable = this.#state === 'usable'
    if (wasUsable || this.#state === 'doubted') this.#break(why)
    if (wasUsable) void this.#probe()
  }

  /**
   * Called when another member stops responding, or when this member's watch does. This host must then answer a probe
   * before it gets another call, so that the call does not time out here too. A probe takes milliseconds.
   */
  doubt(): void {
    if (this.#state !== 'usable') return
    this.#state = 'doubted'
    void this.#probe()
  }

  #break(why: string): void {
    this.#state = 'broken'
    this.#options.log.warn({ 'event.action': 'etcd-host-down', 'server.address': this.endpoint }, why)
  }

  async #probe(): Promise<void> {
    try {
      await this.#options.probe(this)
    } catch (error) {
      const { failure, hostIsDown } = classify(error, 'read')
      if (this.#state === 'doubted' && hostIsDown) this.#break(failure.message)
      // A member that answers but has no leader yet is not down.
      const againMs = this.#state === 'doubted' ? limits.pauseBetweenRoundsMs : limits.probeEveryMs
      if (this.#state !== 'closed') this.#timer = setTimeout(() => void this.#probe(), againMs).unref()
      return
    }
    const wasBroken = this.#state === 'broken'
    if (this.#state === 'closed') return
    this.#state = 'usable'
    if (wasBroken)
      this.#options.log.info(
        { 'event.action': 'etcd-host-up', 'server.address': this.endpoint },
        'The member answers again',
      )
    this.#options.onUsable()
  }

  /** @param why the failure passed to the streams that are still open */
  close(why = new ClusterFailure('unavailable', 'The connection is closed', 'closed')): void {
    this.#state = 'closed'
    this.#closing.abort(why)
    clearTimeout(this.#timer)
    this.calls.close()
  }
}

/** Extends etcd3's client to replace calls that are buggy or slow. */
class CallClient extends Etcd3 {
  readRange<T>(request: IRangeRequest, options: GrpcCallOptions, read: (bytes: Buffer) => T): Promise<T> {
    return this.pool.exec('KV', 'range', request, { ...options, interceptors: decodedBy(read) })
  }

  /** Replaces `maintenance.hashKV`, which calls a method that grpc-js does not have. */
  hashKeysAt(revision: number, options: GrpcCallOptions): Promise<unknown> {
    return this.pool.exec('Maintenance', 'HashKV', { revision }, options)
  }
}
