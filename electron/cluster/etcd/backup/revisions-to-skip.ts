/**
 * Faster than any cluster writes, so the clock stays ahead of the revisions. Integers stay exact until the year 4800.
 */
const revisionsPerMs = 100
/** More revisions than other tills can write between our last look at the cluster and its shutdown. */
const lead = 1_000_000_000

/**
 * How many revisions a restore skips, so that no revision seen before is valid afterwards. The new revision comes from
 * the clock, because the revisions reached after earlier restores may be unknown. If the clock is behind, it comes from
 * the highest revision known here.
 * @param known.revision the backup's revision; 0 is as safe, but wastes revisions
 * @param known.seen the highest revision that this terminal knows of
 */
export function revisionsToSkip(
  at: Date,
  { revision, seen = 0 }: { revision: number; seen?: number | undefined },
): number {
  const clock = at.getTime() * revisionsPerMs
  const known = Math.max(revision, seen)
  return (clock > known ? clock : known + lead) - revision
}
