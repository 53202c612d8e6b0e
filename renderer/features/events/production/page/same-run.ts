type EventDate = { eventId: string; start: string }

/** After a gap longer than this, a show with the same name is probably a new production. */
const pauseMs = 90 * 86_400_000

/** The ids of the events that share the production's name and are not separated from its dates by a long gap. */
export function inSameRun(dates: readonly EventDate[], namesakes: readonly EventDate[]): string[] {
  const run = new Set(dates)
  // The loop also visits the items that it adds to the set.
  for (const { start } of run)
    for (const other of namesakes)
      if (!run.has(other) && Math.abs(Date.parse(other.start) - Date.parse(start)) <= pauseMs) run.add(other)
  return namesakes.filter(one => run.has(one)).map(one => one.eventId)
}
