/** The result of selling an event until it was sold out or time ran out. */
export interface SellOut {
  /** One per order. */
  latenciesMs: number[]
  /** From the first request to the last sale. */
  elapsedMs: number
}

/**
 * Every client sells order after order until the event is sold out. No order starts after `forMs`.
 * @param sellOne sells one order; returns false when nothing is left
 */
export async function untilSoldOut<C>(
  clients: readonly C[],
  sellOne: (client: C) => Promise<boolean>,
  forMs = Number.POSITIVE_INFINITY,
): Promise<SellOut> {
  const latenciesMs: number[] = []
  const startedAt = performance.now()
  let lastAt = startedAt
  await Promise.all(
    clients.map(async client => {
      for (;;) {
        const beganAt = performance.now()
        if (beganAt > startedAt + forMs || !(await sellOne(client))) return
        lastAt = performance.now()
        latenciesMs.push(lastAt - beganAt)
      }
    }),
  )
  return { latenciesMs, elapsedMs: lastAt - startedAt }
}
