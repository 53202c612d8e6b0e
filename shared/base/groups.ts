/** Groups items by key, preserving the order of the keys and of the items within each group. */
export function groupsOf<T, Key>(things: Iterable<T>, keyOf: (thing: T) => Key): Map<Key, T[]> {
  const groups = new Map<Key, T[]>()
  for (const thing of things) if (!groups.get(keyOf(thing))?.push(thing)) groups.set(keyOf(thing), [thing])
  return groups
}
