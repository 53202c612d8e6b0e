/** The result of a closed loop, in which each client starts an operation as soon as its previous one ends. */
export interface Load {
  /** One for each operation that finished within `elapsedMs`. */
  latenciesMs: number[]
  elapsedMs: number
}

/**
 * Runs `clients` concurrently for `forMs`. Stops early when a client runs out of work, so that the load never tails off.
 * Even on a busy computer, each client begins an operation, and the loop lasts at least until the first operation is
 * done.
 * @param next starts a client's next operation, or returns undefined if there is none
 */
export async function closedLoop<C>(
  clients: readonly C[],
  forMs: number,
  next: (client: C) => Promise<unknown> | undefined,
): Promise<Load> {
  const latenciesMs: number[] = []
  const startedAt = performance.now()
  let endAt = startedAt + forMs
  const work = async (client: C) => {
    for (let begun = 0; ; begun++) {
      const beganAt = performance.now()
      if (begun > 0 && beganAt >= endAt) return
      const doing = next(client)
      if (!doing) {
        endAt = beganAt
        return
      }
      await doing
      const doneAt = performance.now()
      if (latenciesMs.length === 0) endAt = Math.max(endAt, doneAt)
      if (doneAt <= endAt) latenciesMs.push(doneAt - beganAt)
    }
  }
  await Promise.all(clients.map(work))
  return { latenciesMs, elapsedMs: endAt - startedAt }
}
