import type { TillMemory } from '../sale/till-store'

/** An in-memory storage. Pass it to a second till to simulate a reload. */
export function memoryStorage(): TillMemory {
  const items = new Map<string, string>()
  return { getItem: name => items.get(name) ?? null, setItem: (name, value) => void items.set(name, value) }
}
