import { afterEach, beforeAll, beforeEach, expect } from 'vitest'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { allUnder } from '../../cluster/etcd/all-under'
import type { Connection, KeyValue } from '../../cluster/etcd/model'
import { type Claim, claimKey, keyspace } from '../../data/keyspace'
import { startCluster, type TestCluster } from './cluster'
import { type FaultProxy, startFaultProxy } from './fault-proxy'
import { startTerminal, type TestTerminal, type TestTerminalOptions } from './terminal'
import { openSmallVenue, smallVenue } from './venue'
import { workerCluster } from './worker-cluster'

/** The per-test fixture. Everything started through it is stopped when the test ends. */
export interface VenueOfTest {
  readonly cluster: TestCluster
  readonly namespace: string
  /** A direct connection to the cluster, which bypasses the terminals' proxies. */
  readonly keys: Connection
  /** @param options.connection replaces the cluster's connection, to inject faults */
  start(
    id?: string,
    options?: Partial<TestTerminalOptions> & Partial<Pick<TestCluster, 'connection'>>,
  ): Promise<TestTerminal>
  /** Everything under `prefix`. */
  all(prefix: string): Promise<KeyValue[]>
  /** The claim on a seat in the hall, or on a place in another area. */
  claimOf(
    slot: number,
    areaId?: string,
  ): Promise<(Claim & Pick<KeyValue, 'leaseId' | 'modRevision'>) | undefined>
  /** The claims for the small venue's event, or for one of its areas. */
  claims(areaId?: string): Promise<(Claim & { slot: number })[]>
  /** A proxy in front of the cluster. Its faults are cleared before the terminals are stopped. */
  proxy(): Promise<FaultProxy>
}

interface TestVenueOptions {
  floor?: number
  /** False if the tests write values that no terminal would. */
  audited?: boolean
  /** Gives the tests their own node. A backup of the worker's shared node would contain the data from all earlier tests. */
  ownNode?: boolean
}

/** Puts the small venue on sale in a fresh namespace for each test in the calling file, and audits the data after each test. */
export function venueForEachTest({ floor, audited = true, ownNode = false }: TestVenueOptions = {}) {
  let cluster: TestCluster
  let keys: Connection
  const terminals = new Set<TestTerminal>()
  const proxies = new Set<FaultProxy>()

  beforeAll(async () => {
    cluster = await (ownNode ? startCluster() : workerCluster())
    return () => ownNode && cluster[Symbol.asyncDispose]()
  })

  beforeEach(async () => {
    keys = cluster.connection(cluster.freshNamespace())
    await openSmallVenue(keys, floor)
  })

  afterEach(async () => {
    for (const proxy of proxies) await proxy.resume()
    const violations = audited ? (await auditKeyspace(keys)).violations : []
    for (const terminal of terminals) await terminal[Symbol.asyncDispose]()
    for (const proxy of proxies) await proxy.close()
    proxies.clear()
    expect(violations).toEqual([])
  })

  const venue: VenueOfTest = {
    get cluster() {
      return cluster
    },
    get namespace() {
      return keys.namespace
    },
    get keys() {
      return keys
    },
    async start(id = 'T01', { connection = cluster.connection, ...options } = {}) {
      const started = await startTerminal({ connection }, { id, namespace: keys.namespace, ...options })
      const terminal: TestTerminal = {
        ...started,
        async [Symbol.asyncDispose]() {
          // The test may already have stopped the terminal.
          if (terminals.delete(terminal)) await started[Symbol.asyncDispose]()
        },
      }
      terminals.add(terminal)
      return terminal
    },
    all: async prefix => (await keys.range(prefix, `${prefix}~`)).kvs,
    async claimOf(slot, areaId = smallVenue.hall.areaId) {
      const kv = await keys.get(claimKey({ eventId: smallVenue.eventId, areaId, slot }))
      return kv && { ...keyspace.claim.read(kv), leaseId: kv.leaseId, modRevision: kv.modRevision }
    },
    async claims(areaId) {
      const { claim } = keyspace
      const { eventId } = smallVenue
      const kvs = await allUnder(keys, areaId ? claim.prefix(eventId, areaId) : claim.prefix(eventId))
      return kvs.map(kv => ({ slot: Number(claim.parts(kv.key)?.[2]), ...claim.read(kv) }))
    },
    async proxy() {
      const proxy = await startFaultProxy(cluster.endpoints[0] ?? '')
      proxies.add(proxy)
      return proxy
    },
  }
  return venue
}
