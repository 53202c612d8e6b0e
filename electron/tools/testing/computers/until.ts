import { setTimeout as pause } from 'node:timers/promises'

const withinMs = 180_000

/** Looks again and again until `look` gives something. @param what is awaited, for the error */
export async function until<T>(
  what: string,
  look: () => T | Promise<T>,
  everyMs = 100,
): Promise<NonNullable<T>> {
  let cause: unknown
  for (const giveUpAt = performance.now() + withinMs; performance.now() < giveUpAt; await pause(everyMs)) {
    try {
      const found = await look()
      if (found) return found
    } catch (error) {
      cause = error
    }
  }
  throw new Error(`Waited in vain until ${what}. ${cause ?? ''}`)
}
