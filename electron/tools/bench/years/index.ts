import { mkdtemp, rm } from 'node:fs/promises'
import { loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Invocation } from '../../../hosts/cli/command'
import { ensureBuilt } from '../../testing/built'
import { countOf } from '../flags'
import { type AgedVenueResult, yearsInWords, yearsResult } from './report'
import { startAndSell } from './start'
import { type AgedVenue, fillVenue } from './venues'

const sizes = [50_000, 142_000, 500_000]

/** `cli bench years` compares the startup time of a new venue with that of venues with years of history. Requires Linux. */
export async function benchYears({ flags, values, io }: Invocation): Promise<number> {
  const most = countOf(values, 'sold', Math.max(...sizes))
  const rounds = countOf(values, 'pairs', 5)
  const folder = await mkdtemp(join(tmpdir(), 'box-office-years-'))
  try {
    await ensureBuilt()
    const all: (AgedVenueResult & { venue: AgedVenue })[] = []
    for (const orders of [0, ...sizes.filter(size => size < most), most]) {
      io.err(`Filling a venue with ${orders} orders`)
      const venue = await fillVenue(join(folder, `${orders}-orders`), orders)
      await startAndSell(venue, true)
      all.push({ venue, orders, starts: [] })
    }
    for (let round = 1; round <= rounds; round++)
      for (const { venue, starts } of all) {
        starts.push(await startAndSell(venue))
        io.err(`${round}/${rounds}: ${venue.orders} orders`)
      }
    const result = { venues: yearsResult(all), load: Number(loadavg()[0]?.toFixed(1)) }
    if (flags.json) io.out(JSON.stringify({ name: 'years', ...result }))
    else for (const line of [...yearsInWords(result.venues), `The load was ${result.load}.`]) io.out(line)
    return 0
  } finally {
    await rm(folder, { recursive: true, force: true, maxRetries: 5 })
  }
}
