export const hasEnded = ({ until }: { until?: string | undefined }, nowMs: number): boolean =>
  until !== undefined && Date.parse(until) <= nowMs

/** Why a gift card is no longer valid. Undefined if it is valid or merely used up. */
export function whyOver(
  gift: {
    until?: string | undefined
    state?: string | undefined
    isBlocked?: boolean | undefined
    balanceMinor: number
  },
  nowMs: number,
): 'blocked' | 'ended' | 'cancelled' | undefined {
  if (gift.isBlocked) return 'blocked'
  if (hasEnded(gift, nowMs)) return 'ended'
  return gift.state === 'cancelled' && gift.balanceMinor === 0 ? 'cancelled' : undefined
}
