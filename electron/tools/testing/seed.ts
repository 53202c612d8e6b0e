import { randomInt } from 'node:crypto'

/** Whether this is `npm run soak`, in which seeds are fresh and sweeps have their full size. */
export const soaking = process.env.TICKETCD_SOAK === '1'

// The first process of a run draws the seed, and its workers and children inherit it.
process.env.TICKETCD_SEED ||= String(soaking ? randomInt(2, 1_000_000) : 1)

/** Everything random in a test comes from this number. `TICKETCD_SEED` repeats a run. */
export const seed = Number(process.env.TICKETCD_SEED)

if (!Number.isSafeInteger(seed) || seed < 0) {
  throw new Error(`TICKETCD_SEED must be a whole number, and is "${process.env.TICKETCD_SEED}".`)
}

/** vitest calls this once, before it starts a worker. */
export function setup(): void {
  if (soaking) process.stdout.write(`The seed is ${seed}. TICKETCD_SEED=${seed} repeats this run.\n`)
}

/** The seeds of a sweep: one, or `inSoak` different ones in the soak. */
export const seeds = (inSoak: number): number[] =>
  Array.from({ length: soaking ? inSoak : 1 }, (_, n) => seed + n)
