const toldForMs = 7 * 24 * 60 * 60_000

/** Whether an instant is recent enough to mention: less than a week ago. */
export const isStillTold = (instant: string, now: number) => now - Date.parse(instant) < toldForMs
