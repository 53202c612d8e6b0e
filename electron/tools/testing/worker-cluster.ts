import { afterAll, inject } from 'vitest'
import { startCluster, type TestCluster } from './cluster'

let shared: Promise<TestCluster> | undefined

/**
 * The single node shared by all of a worker's test files. Each file has its own namespace. The node starts on first use,
 * and its supervisor stops it when the worker exits.
 */
export function workerCluster(): Promise<TestCluster> {
  shared ??= startCluster({ nodes: 1, under: inject('clustersFolder') })
  return shared
}

/** Runs before each test file, so that the file's connections are closed when it ends. */
export function closeConnectionsAfterFile(): void {
  afterAll(async () => (await shared)?.closeConnections())
}
