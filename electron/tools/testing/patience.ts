import { availableParallelism, loadavg } from 'node:os'
import { vi } from 'vitest'

/** Retries `check` until it passes. By default `vi.waitFor` gives up after a second, which is too short on a busy computer. */
export const eventually = <T>(check: () => T | Promise<T>): Promise<T> => vi.waitFor(check, 15_000)

/** Multiplies one of the product's guaranteed time limits by the current load per processor. */
export const promisedMs = (ms: number): number =>
  ms * Math.max(1, (loadavg()[0] ?? 0) / availableParallelism())

/** Options for `expect.poll`. Reporting starts a process and a database, which is slow on a busy computer. */
export const untilReportsStart = { timeout: 120_000 }
