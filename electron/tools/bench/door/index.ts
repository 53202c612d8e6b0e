import type { CliCommand } from '../../../hosts/cli/command'
import { Running } from '../../../terminal/running'
import { startCluster, type TestCluster } from '../../testing/cluster'
import { countOf, nodesOf } from '../flags'
import { percentile } from '../latencies'
import { openEvening } from './evening'
import { rush } from './rush'

const timedScans = 80

/** The 95th percentile of one door's time to check a ticket. */
async function verdictMs(cluster: TestCluster, tickets: number) {
  const running = new Running()
  try {
    const { codes, openDoor } = await openEvening(cluster, Math.max(tickets, 3 * timedScans), running)
    const door = await openDoor('T10')
    async function timed(): Promise<number> {
      const took: number[] = []
      for (const code of codes.splice(0, timedScans)) {
        const begun = performance.now()
        await door.scan(code)
        took.push(performance.now() - begun)
      }
      return Math.ceil(percentile(took, 0.95))
    }
    const withCluster = await timed()
    for (const cable of door.cables) cable.stall('requests', 'answers')
    const justCutOff = await timed()
    door.connect(undefined)
    return { withCluster, justCutOff, alone: await timed() }
  } finally {
    await running.close()
  }
}

export const benchDoor: CliCommand['run'] = async ({ values, flags, io, signal }) => {
  const [tickets, doors] = [countOf(values, 'tickets', 10_000), countOf(values, 'clients', 10)]
  await using cluster = await startCluster({ nodes: nodesOf(values) })
  const p95Ms = await verdictMs(cluster, tickets)
  io.out(
    `A verdict at p95: ${p95Ms.withCluster} ms with the cluster, ${p95Ms.justCutOff} ms when just cut off, ${p95Ms.alone} ms alone.`,
  )
  const found = await rush(cluster, {
    tickets,
    doors,
    signal,
    onProgress: left => io.err(`${left} scans to go`),
  })
  const ok = Object.values(found.wrong).every(count => count === 0)
  io.out(
    `${doors} doors scanned ${tickets} tickets twice under ${found.faults} faults: ${found.entries} entries.`,
  )
  io.out(
    `${found.decidedAlone} passages were decided alone. ${found.inTwice} tickets got in twice, and the list names ${found.listed}.`,
  )
  if (!ok) io.err(`Wrong: ${JSON.stringify(found.wrong)}`)
  if (flags.json) io.out(JSON.stringify({ p95Ms, ...found, ok }))
  return ok ? 0 : 1
}
