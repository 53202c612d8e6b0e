export const hasEnded = ({ until }: { until?: string | undefined }, nowMs: number): boolean =>
  until !== undefined && Date.parse(until) <= nowMs

/** Why a gift card is no longer valid. Undefined if it is valid or merely used up. */
export const whyOver = (
  gift: { until?: string | undefined; state?: string | undefined; balanceMinor: number },
  nowMs: number,
): 'ended' | 'cancelled' | undefined =>
  hasEnded(gift, nowMs)
    ? 'ended'
    : gift.state === 'cancelled' && gift.balanceMinor === 0
      ? 'cancelled'
      : undefined
