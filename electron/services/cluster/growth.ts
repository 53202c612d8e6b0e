/** The usage of the fullest node at a point in time (milliseconds since the epoch). */
export interface Filling {
  at: number
  usedBytes: number
}

const hourMs = 3_600_000
const dayMs = 24 * hourMs
/** The minimum observation period. Over a shorter period, recent deletions would affect the figure more than daily sales. */
const seenAtLeastMs = hourMs
const keptMs = 7 * dayMs
const apartMs = hourMs / 4
/** A smaller drop is normal; a larger one means that space was reclaimed. */
const roomMadeShare = 0.2

/** @returns the samples to keep, including `now` if a new sample is due. If nothing changed, this is the same list. */
export function withFilling(before: readonly Filling[], now: Filling): readonly Filling[] {
  const last = before.at(-1)
  if (last && now.at - last.at < apartMs && now.at >= last.at) return before
  return [...before.filter(({ at }) => at > now.at - keptMs && at < now.at), now]
}

/** The daily growth since space was last reclaimed. Unknown during the first hour. */
export function growthOf(
  kept: readonly Filling[],
  now: Filling,
): { seenMs: number; growthPerDayBytes?: number } {
  const seen = [...kept, now]
  const roomMade = seen.findLastIndex(
    ({ usedBytes }, at) => usedBytes < (seen[at - 1]?.usedBytes ?? 0) * (1 - roomMadeShare),
  )
  const first = seen[Math.max(0, roomMade)] ?? now
  const seenMs = Math.max(0, now.at - first.at)
  if (seenMs < seenAtLeastMs) return { seenMs }
  return { seenMs, growthPerDayBytes: ((now.usedBytes - first.usedBytes) / seenMs) * dayMs }
}
