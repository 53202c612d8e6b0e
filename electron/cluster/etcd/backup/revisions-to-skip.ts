/** No cluster writes this fast, so the clock stays ahead of the revisions. The integers stay exact until the year 4800. */
const revisionsPerMs = 100
/** More revisions than other tills can write between our last read of the cluster and its shutdown. */
const lead = 1_000_000_000

/**
 * How many revisions a restore skips, so that no previously seen revision is valid afterwards. The new revision is
 * derived from the clock, because the revisions reached after earlier restores may be unknown. If the clock is behind,
 * the highest known revision is used instead.
 * @param known.revision the backup's revision; 0 is equally safe, but wastes revisions
 * @param known.seen the highest revision that this terminal has seen
 */
export function revisionsToSkip(
  at: Date,
  { revision, seen = 0 }: { revision: number; seen?: number | undefined },
): number {
  const clock = at.getTime() * revisionsPerMs
  const known = Math.max(revision, seen)
  return (clock > known ? clock : known + lead) - revision
}
