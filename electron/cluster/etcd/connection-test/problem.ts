import type { ConnectionProblem } from '#shared/tills/connection-test'

/** Thrown to end a node's test with the problem found. */
export class Found extends Error {
  override readonly name = 'Found'
  readonly problem: ConnectionProblem
  constructor(code: ConnectionProblem['code'], detail = '') {
    super(code)
    this.problem = { code, detail }
  }
}

/** Tracks the time remaining for one node's test. */
export interface Deadline {
  /** Whole milliseconds, at least one. */
  leftMs(): number
  /** Waits for `promise`, or throws `late` if the deadline passes first. */
  within<T>(promise: Promise<T>, late: Found): Promise<T>
}

export function deadlineIn(ms: number): Deadline {
  const endsAt = performance.now() + ms
  const leftMs = () => Math.max(1, Math.ceil(endsAt - performance.now()))
  return {
    leftMs,
    async within(promise, late) {
      let timer: NodeJS.Timeout | undefined
      const over = new Promise<never>((_, reject) => {
        timer = setTimeout(() => reject(late), leftMs())
      })
      try {
        return await Promise.race([promise, over])
      } finally {
        clearTimeout(timer)
      }
    },
  }
}
