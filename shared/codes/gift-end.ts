export const hasEnded = ({ until }: { until?: string | undefined }, nowMs: number): boolean =>
  until !== undefined && Date.parse(until) <= nowMs
