/**
 * How many recent, daily and weekly backups to keep. For each day or week, the last good backup is kept, or the last
 * backup if none is good. The newest good backup is always kept, however many bad ones follow it.
 */
const kept = { last: 24, days: 14, weeks: 8 }

const hourMs = 60 * 60_000
/** How far back the retained backups go, provided that the venue takes at least one backup a week. */
export const keptForMs = kept.weeks * 7 * 24 * hourMs
/** No backup is taken this soon after start-up, so that the cashier can start selling. */
const openedMs = 15 * 60_000
/** The delay after a business day ends, to let its last sales finish. */
const settledMs = 5 * 60_000

/** Maps a time to its business day number, as `businessDays` does. */
type BackupDayResolver = (at: number) => number

/**
 * The backups to delete.
 * @param taken when each backup was taken, and whether it passed verification
 * @param nowMs backups dated after this rotate among themselves, so that they cannot push out the others
 */
export function outdated<T extends { at: number; isGood: boolean }>(
  taken: readonly T[],
  dayOf: BackupDayResolver,
  nowMs = Number.POSITIVE_INFINITY,
): T[] {
  const future = taken.filter(({ at }) => at > nowMs)
  if (future.length > 0)
    return [future, taken.filter(({ at }) => at <= nowMs)].flatMap(group => outdated(group, dayOf))
  const newestFirst = [...taken].sort((a, b) => b.at - a.at)
  const stays = new Set([...newestFirst.slice(0, kept.last), newestFirst.find(({ isGood }) => isGood)])
  const oneOfEach = (most: number, periodOf: BackupDayResolver) => {
    const periods = new Map<number, T>()
    for (const one of newestFirst) {
      const period = periodOf(one.at)
      const later = periods.get(period)
      if (!later || (one.isGood && !later.isGood)) periods.set(period, one)
    }
    for (const one of [...periods.values()].slice(0, most)) stays.add(one)
  }
  oneOfEach(kept.days, dayOf)
  // 1970-01-01 was a Thursday; the offset makes weeks start on Monday.
  oneOfEach(kept.weeks, at => Math.floor((dayOf(at) + 3) / 7))
  return newestFirst.filter(one => !stays.has(one))
}

/**
 * When the next backup is due: an hour after the last one or at the end of the business day, whichever comes first, but
 * never just after start-up.
 * @param lastAt when the last backup started
 */
export function dueAt(startedAt: number, lastAt: number | undefined, dayOf: BackupDayResolver): number {
  const soonest = startedAt + openedMs
  if (lastAt === undefined) return soonest
  const next = lastAt + hourMs
  return Math.max(soonest, dayOf(next) === dayOf(lastAt) ? next : dayEnd(lastAt, next, dayOf) + settledMs)
}

/** Long enough for the tills to replay their last sales. */
const recoveredMs = 2 * 60_000

/**
 * After a failover, one computer holds the only copy of the data. The latest backups might have been lost with the
 * computer that failed.
 */
export const dueAfterTakeOver = (
  startedAt: number,
  lastAt: number | undefined,
  takenOverAt: number,
): number =>
  (lastAt ?? 0) < takenOverAt ? Math.max(startedAt, takenOverAt) + recoveredMs : Number.POSITIVE_INFINITY

/** The first minute after `from` that belongs to the next day, capped at `until`. */
function dayEnd(from: number, until: number, dayOf: BackupDayResolver): number {
  let [before, after] = [from, until]
  while (after - before > 60_000) {
    const middle = (before + after) / 2
    if (dayOf(middle) === dayOf(from)) before = middle
    else after = middle
  }
  return after
}
