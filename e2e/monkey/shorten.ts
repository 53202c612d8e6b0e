/**
 * Shortens a list while it still reproduces the fault, until `isOver`: each try takes seconds at a real till. Faults
 * are mostly near the end, so it tries the list's tails first, then removes parts, the longest first.
 */
export async function shorten<Item>(
  list: readonly Item[],
  stillDoesIt: (shorter: readonly Item[]) => Promise<boolean>,
  isOver: () => boolean,
): Promise<readonly Item[]> {
  let shortest = list
  for (let length = 1; length < shortest.length && !isOver(); length *= 2) {
    const tail = shortest.slice(-length)
    if (await stillDoesIt(tail)) shortest = tail
  }
  for (let part = Math.floor(shortest.length / 2); part >= 1; part = Math.floor(part / 2)) {
    for (let from = 0; from < shortest.length && shortest.length > 1 && !isOver(); ) {
      const without = shortest.toSpliced(from, part)
      if (without.length > 0 && (await stillDoesIt(without))) shortest = without
      else from += part
    }
  }
  return shortest
}
