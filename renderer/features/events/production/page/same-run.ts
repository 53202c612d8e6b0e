type EventDate = { eventId: string; start: string }

/** After a longer pause, a show of the same name is probably a new production. */
const pauseMs = 90 * 86_400_000

/** The ids of the namesakes that no long pause parts from a production's dates. */
export function inSameRun(dates: readonly EventDate[], namesakes: readonly EventDate[]): string[] {
  const run = new Set(dates)
  // The loop also visits what it adds.
  for (const { start } of run)
    for (const other of namesakes)
      if (!run.has(other) && Math.abs(Date.parse(other.start) - Date.parse(start)) <= pauseMs) run.add(other)
  return namesakes.filter(one => run.has(one)).map(one => one.eventId)
}
