import { availableParallelism, loadavg } from 'node:os'
import { vi } from 'vitest'

/** Repeats `check` until it passes. `vi.waitFor` alone gives up after a second, which a busy computer can lose. */
export const eventually = <T>(check: () => T | Promise<T>): Promise<T> => vi.waitFor(check, 15_000)

/** A time that the product promises, stretched by how many programs now share each processor. */
export const promisedMs = (ms: number): number =>
  ms * Math.max(1, (loadavg()[0] ?? 0) / availableParallelism())

/** For `expect.poll`. The reports start a process and a database, which a busy computer needs long for. */
export const untilReportsStart = { timeout: 120_000 }
