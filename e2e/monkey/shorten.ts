/**
 * Shrinks a list for as long as it still reproduces the bug, stopping at `isOver` because each attempt takes seconds on a
 * real till. Bugs are usually near the end, so it tries suffixes first and then removes chunks, longest first.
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
