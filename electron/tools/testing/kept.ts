import type { PersistedValue } from '../../terminal/kept'

/** An in-memory stand-in for a value that a terminal stores in its data folder. */
export function keptInMemory<T>(value?: T): PersistedValue<T> {
  let kept = value
  return {
    read: async () => kept,
    async write(next) {
      kept = next
    },
  }
}
