import { Presets, SingleBar } from 'cli-progress'
import type { Io } from './command'

export interface Progress {
  /** Shows how much of the total is `done`, and how many keys have been written. */
  update(done: number, keys: number): void
  close(): void
}

/** Shows a progress bar on standard error, but only if that is a TTY. */
export function showProgress(total: number): Progress {
  if (!process.stderr.isTTY) return { update: () => undefined, close: () => undefined }
  const bar = new SingleBar(
    {
      format: '{bar} {percentage} % | {keys} keys | {eta_formatted} left',
      stream: process.stderr,
      etaBuffer: 100,
    },
    Presets.shades_classic,
  )
  bar.start(total, 0, { keys: 0 })
  return {
    update: (done, keys) => bar.update(done, { keys }),
    close: () => bar.stop(),
  }
}

const lineEveryMs = 10_000

/** Prints the progress of a long check every ten seconds. A short check prints nothing. */
export function progressLines(io: Io, doing: string): (done: number, total: number) => void {
  let toldAt = performance.now()
  return (done, total) => {
    if (performance.now() - toldAt < lineEveryMs) return
    toldAt = performance.now()
    io.err(`${doing}: ${Math.floor((100 * done) / total)} %`)
  }
}

/** Explains why a long check has restarted from 0 %. */
export const beginsAgain = (io: Io) => () =>
  io.err('The cluster was compacted during the check, so the check is starting again.')
