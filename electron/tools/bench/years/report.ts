import type { Start } from './start'

/** The starts of one venue, one for each round. */
export interface Measured {
  orders: number
  starts: Start[]
}

function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b)
  const middle = (sorted.length - 1) / 2
  return ((sorted[Math.floor(middle)] ?? 0) + (sorted[Math.ceil(middle)] ?? 0)) / 2
}

/** The medians of each venue. A ratio is to the start of the first venue in the same round. */
export function yearsResult(all: readonly Measured[]) {
  return all.map(({ orders, starts }) => {
    const usual = (figure: (start: Start) => number | undefined) =>
      Math.round(median(starts.flatMap(own => figure(own) ?? [])))
    const ratio = (figure: (start: Start) => number) =>
      Number(
        median(starts.map((own, round) => figure(own) / figure(all[0]?.starts[round] ?? own))).toFixed(2),
      )
    const whole = (start: Start) => start.etcdMs + start.tillMs
    return {
      orders,
      startMs: usual(whole),
      startRatio: ratio(whole),
      tillMs: usual(own => own.tillMs),
      tillRatio: ratio(own => own.tillMs),
      tillMb: usual(own => own.tillMb),
      tillMbRatio: ratio(own => own.tillMb),
      nodeMb: usual(own => own.nodeMb),
      ...(orders > 0 && {
        byNumberMs: usual(own => own.byNumberMs),
        byNameMs: usual(own => own.byNameMs),
        byScanMs: usual(own => own.byScanMs),
      }),
    }
  })
}

export const yearsInWords = (venues: ReturnType<typeof yearsResult>): string[] =>
  venues.map(own =>
    [
      `${own.orders} past orders: ${own.startMs} ms to the first sale (${own.startRatio} times),`,
      `${own.tillMs} of them after etcd answered (${own.tillRatio} times).`,
      `The till holds ${own.tillMb} MB (${own.tillMbRatio} times), and a node ${own.nodeMb} MB.`,
      ...(own.orders > 0
        ? [
            `The first order opens in ${own.byNumberMs} ms by number, ${own.byNameMs} by name, and ${own.byScanMs} by scan.`,
          ]
        : []),
    ].join(' '),
  )
