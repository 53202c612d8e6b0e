import { temporaryDataDir } from '../drivers/till'
import type { Figure } from './figure'
import { startPlainDesktop } from './plain-desktop'
import { quantile } from './statistics'

/** Starts the demo in `runs` empty folders, then starts it again in each folder once the folder is populated. */
export async function measureStart(runs: number, say: (line: string) => void): Promise<Figure[]> {
  const first: number[] = []
  const filled: number[] = []
  for (let run = 1; run <= runs; run++) {
    const folder = await temporaryDataDir()
    try {
      first.push(await secondsToSignIn(folder.dataDir))
      filled.push(await secondsToSignIn(folder.dataDir))
      say(`run ${run}: ${first.at(-1)?.toFixed(2)} s with filling, then ${filled.at(-1)?.toFixed(2)} s`)
    } finally {
      await folder.remove()
    }
  }
  const rows = (what: string, goal: number, seconds: number[]): Figure[] => [
    { what: `${what}, median of ${runs}`, goal, seen: quantile(seconds, 0.5), unit: 's' },
    { what: '… the longest', goal: Number.NaN, seen: Math.max(...seconds), unit: 's' },
  ]
  return [
    ...rows('from the start of a filled demonstration to the sign-in', 3, filled),
    ...rows('its first start, with filling', 10, first),
  ]
}

async function secondsToSignIn(dataDir: string): Promise<number> {
  await using desktop = await startPlainDesktop(dataDir)
  // Let the till finish starting and write its caches, as it would while a user looks at the screen.
  await desktop.page.waitForTimeout(3_000)
  return desktop.startMs / 1_000
}
