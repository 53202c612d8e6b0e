import { percentile } from '../latencies'

/** One run of a task. Records the task's duration, and how long sales took with and without the task running. */
export interface WorkloadRound {
  name: string
  workMs: number
  besideMs: number[]
  aloneMs: number[]
  /** The largest node's file size afterwards, and how much of it is in use. */
  after: { fileMb: number; usedMb: number }
}

const rounded = (value: number, digits: number) => Number(value.toFixed(digits))

/** For each task, the combined sales of all its rounds. */
export function besideResult(rounds: readonly WorkloadRound[]) {
  return [...new Set(rounds.map(({ name }) => name))].map(name => {
    const own = rounds.filter(round => round.name === name)
    const at = (share: number) => {
      const [besideMs, aloneMs] = (['besideMs', 'aloneMs'] as const).map(side =>
        percentile(
          own.flatMap(round => round[side]),
          share,
        ),
      ) as [number, number]
      return {
        besideMs: rounded(besideMs, 1),
        aloneMs: rounded(aloneMs, 1),
        ratio: rounded(besideMs / aloneMs, 2),
      }
    }
    const workMs = percentile(
      own.map(round => round.workMs),
      0.5,
    )
    const { fileMb = 0, usedMb = 0 } = own.at(-1)?.after ?? {}
    return {
      name,
      seconds: Math.round(workMs / 1_000),
      median: at(0.5),
      p95: at(0.95),
      longest: at(1),
      after: { fileMb: rounded(fileMb, 1), usedMb: rounded(usedMb, 1) },
    }
  })
}

export const besideInWords = (works: ReturnType<typeof besideResult>): string[] =>
  works.map(
    ({ name, seconds, median, p95, longest, after }) =>
      `The ${name} takes ${seconds} s. Meanwhile a sale takes ${median.besideMs} ms instead of ${median.aloneMs} ` +
      `(${median.ratio} times); p95 ${p95.besideMs} instead of ${p95.aloneMs}; the longest ${longest.besideMs}. ` +
      `Then a node holds ${after.usedMb} MB in a file of ${after.fileMb}.`,
  )
