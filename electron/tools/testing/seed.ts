import { randomInt } from 'node:crypto'

/** Whether this is `npm run soak`, which uses fresh seeds and full-size sweeps. */
export const soaking = process.env.TICKETCD_SOAK === '1'

// The first process of a run picks the seed, and its workers and children inherit it.
process.env.TICKETCD_SEED ||= String(soaking ? randomInt(2, 1_000_000) : 1)

/** All randomness in tests derives from this seed. Set `TICKETCD_SEED` to reproduce a run. */
export const seed = Number(process.env.TICKETCD_SEED)

if (!Number.isSafeInteger(seed) || seed < 0) {
  throw new Error(`TICKETCD_SEED must be a whole number, and is "${process.env.TICKETCD_SEED}".`)
}

/** vitest calls this once, before it starts a worker. */
export function setup(): void {
  if (soaking) process.stdout.write(`The seed is ${seed}. TICKETCD_SEED=${seed} repeats this run.\n`)
}

/** The seeds for a sweep: one in a normal run, or `inSoak` different seeds in a soak run. */
export const seeds = (inSoak: number): number[] =>
  Array.from({ length: soaking ? inSoak : 1 }, (_, n) => seed + n)
