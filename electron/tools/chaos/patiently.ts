import { setTimeout as pause } from 'node:timers/promises'

/** Retries `work` for up to `withinMs`, because an election may be in progress. */
export async function patiently<T>(work: () => Promise<T>, withinMs = 20_000): Promise<T> {
  for (const giveUpAt = performance.now() + withinMs; ; await pause(200)) {
    try {
      return await work()
    } catch (error) {
      if (performance.now() > giveUpAt) throw error
    }
  }
}
