import type { AgedStartupFigures } from './start'

/** The startup measurements for one venue, one per round. */
export interface AgedVenueResult {
  orders: number
  starts: AgedStartupFigures[]
}

function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b)
  const middle = (sorted.length - 1) / 2
  return ((sorted[Math.floor(middle)] ?? 0) + (sorted[Math.ceil(middle)] ?? 0)) / 2
}

/** The medians for each venue. Ratios are relative to the first venue's start in the same round. */
export function yearsResult(all: readonly AgedVenueResult[]) {
  return all.map(({ orders, starts }) => {
    const usual = (figure: (start: AgedStartupFigures) => number | undefined) =>
      Math.round(median(starts.flatMap(start => figure(start) ?? [])))
    const ratio = (figure: (start: AgedStartupFigures) => number) =>
      Number(
        median(starts.map((start, round) => figure(start) / figure(all[0]?.starts[round] ?? start))).toFixed(
          2,
        ),
      )
    const whole = (start: AgedStartupFigures) => start.etcdMs + start.tillMs
    return {
      orders,
      startMs: usual(whole),
      startRatio: ratio(whole),
      tillMs: usual(start => start.tillMs),
      tillRatio: ratio(start => start.tillMs),
      tillMb: usual(start => start.tillMb),
      tillMbRatio: ratio(start => start.tillMb),
      nodeMb: usual(start => start.nodeMb),
      ...(orders > 0 && {
        byNumberMs: usual(start => start.byNumberMs),
        byNameMs: usual(start => start.byNameMs),
        byScanMs: usual(start => start.byScanMs),
      }),
    }
  })
}

export const yearsInWords = (venues: ReturnType<typeof yearsResult>): string[] =>
  venues.map(venue =>
    [
      `${venue.orders} past orders: ${venue.startMs} ms to the first sale (${venue.startRatio} times),`,
      `${venue.tillMs} of them after etcd answered (${venue.tillRatio} times).`,
      `The till holds ${venue.tillMb} MB (${venue.tillMbRatio} times), and a node ${venue.nodeMb} MB.`,
      ...(venue.orders > 0
        ? [
            `The first order opens in ${venue.byNumberMs} ms by number, ${venue.byNameMs} by name, and ${venue.byScanMs} by scan.`,
          ]
        : []),
    ].join(' '),
  )
