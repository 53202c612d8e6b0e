/**
 * How many recent, daily and weekly backups to keep. A day or week keeps its last good backup, or else its last. The
 * newest good backup is always kept, however many bad ones follow it.
 */
const kept = { last: 24, days: 14, weeks: 8 }

const hourMs = 60 * 60_000
/** How far back the kept backups of a venue reach that takes them every week. */
export const keptForMs = kept.weeks * 7 * 24 * hourMs
/** No backup this soon after the start: the cashier wants to sell. */
const openedMs = 15 * 60_000
/** The wait after a business day ends, while its last sales finish. */
const settledMs = 5 * 60_000

/** Counts business days, such as `businessDays` does. */
type BackupDayResolver = (at: number) => number

/**
 * The backups to delete.
 * @param taken when each backup was taken, and whether it passed verification
 */
export function outdated<T extends { at: number; isGood: boolean }>(taken: readonly T[], dayOf: BackupDayResolver): T[] {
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
  // 1970-01-01 was a Thursday: these weeks begin on Mondays.
  oneOfEach(kept.weeks, at => Math.floor((dayOf(at) + 3) / 7))
  return newestFirst.filter(one => !stays.has(one))
}

/**
 * When the next backup is due: an hour after the last one, or when a business day is over before that, but not while
 * the till is being opened.
 * @param lastAt when the last one was begun
 */
export function dueAt(startedAt: number, lastAt: number | undefined, dayOf: BackupDayResolver): number {
  const soonest = startedAt + openedMs
  if (lastAt === undefined) return soonest
  const next = lastAt + hourMs
  return Math.max(soonest, dayOf(next) === dayOf(lastAt) ? next : dayEnd(lastAt, next, dayOf) + settledMs)
}

/** The tills have brought back their last sales by then. */
const recoveredMs = 2 * 60_000

/** After a take-over, one computer has the only data, and the last backups may be lost with the other. */
export const dueAfterTakeOver = (
  startedAt: number,
  lastAt: number | undefined,
  takenOverAt: number,
): number =>
  (lastAt ?? 0) < takenOverAt ? Math.max(startedAt, takenOverAt) + recoveredMs : Number.POSITIVE_INFINITY

/** The first minute after `from` that belongs to the next day, at most `until`. */
function dayEnd(from: number, until: number, dayOf: BackupDayResolver): number {
  let [before, after] = [from, until]
  while (after - before > 60_000) {
    const middle = (before + after) / 2
    if (dayOf(middle) === dayOf(from)) before = middle
    else after = middle
  }
  return after
}
