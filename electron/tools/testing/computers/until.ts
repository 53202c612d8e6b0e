import { setTimeout as pause } from 'node:timers/promises'

const withinMs = 180_000

/** Polls until `look` returns a value. @param what describes the condition, for the error message */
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
