import { execFile } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { promisify } from 'node:util'
import type { TerminalClient } from '#shared/contract/index'
import type { Invocation } from '../../../hosts/cli/command'
import { ensureBuilt, inBuild } from '../../testing/built'
import { told } from '../../testing/told'
import { countOf } from '../flags'
import { besideInWords, besideResult, type WorkloadRound } from './beside-report'
import { openCounter, withTill } from './running-till'
import { type AgedVenue, fillVenue } from './venues'

/** Simulates a rush at several counters. */
const betweenSalesMs = 400
/** How long the till sells undisturbed before and after each task. */
const aloneMs = 15_000

/** A task to run alongside the sales. Resolves when the task is done. */
type BenchWorkload = (terminal: TerminalClient, venue: AgedVenue) => Promise<unknown>

const upkeep =
  (task: 'compact' | 'defragment'): BenchWorkload =>
  async ({ cluster }) => {
    await cluster.begin({ task })
    const ended = await told(
      cluster.health({}),
      now => now.task?.task.task === task && now.task.phase !== 'running',
    )
    if (ended.task?.phase !== 'done')
      throw new Error(`The task ${task} failed: ${JSON.stringify(ended.task?.problem)}`)
  }

const works: Record<string, BenchWorkload> = {
  async backup({ backups }) {
    await backups.backUp({})
    const { problem } = await told(backups.state({}), ({ task }) => !task)
    if (problem) throw new Error(`The backup failed: ${problem.reason}`)
  },
  async integrityCheck({ integrityCheck }) {
    await integrityCheck.begin({})
    const { failed } = await told(integrityCheck.state({}), ({ running }) => !running)
    if (failed) throw new Error(`The integrity check failed: ${failed}`)
  },
  audit: (_, { dataDir }) =>
    promisify(execFile)(process.execPath, [inBuild('main', 'command.js'), 'audit', '--data-dir', dataDir]),
  async 'reports’ copy'({ reports }) {
    const begun = told(reports.state({}), ({ phase }) => phase !== 'live')
    await reports.rebuild({})
    await begun
    await told(reports.state({}), ({ phase }) => phase === 'live')
  },
  compaction: upkeep('compact'),
  defragmentation: upkeep('defragment'),
}

/** The largest node's file size and the amount in use, in MB. The health feed polls the nodes every second. */
async function sizesMb({ cluster }: TerminalClient): Promise<WorkloadRound['after']> {
  const freshAt = Date.now() + 2_000
  const { space } = await told(cluster.health({}), ({ at }) => Date.parse(at) > freshAt)
  return { fileMb: (space.fileBytes ?? 0) / 1e6, usedMb: (space.usedBytes ?? 0) / 1e6 }
}

/** Sells until `work` is done. @returns how long each sale took */
async function sellDuring(terminal: TerminalClient, work: () => Promise<unknown>): Promise<number[]> {
  let nth = 0
  let sell = await openCounter(terminal)
  let isOver = false
  const done = work().finally(() => {
    isOver = true
  })
  done.catch(() => {})
  const salesMs: number[] = []
  while (!isOver) {
    const startedAt = performance.now()
    const isSold = await sell().then(
      () => true,
      (error: unknown) => ((error as { code?: string }).code === 'SOLD_OUT' ? false : Promise.reject(error)),
    )
    if (isSold) salesMs.push(performance.now() - startedAt)
    else sell = await openCounter(terminal, ++nth)
    await pause(betweenSalesMs)
  }
  await done
  return salesMs
}

export function measureBeside(
  venue: AgedVenue,
  rounds: number,
  say: (line: string) => void,
): Promise<WorkloadRound[]> {
  return withTill(venue, async terminal => {
    const alone = () => sellDuring(terminal, () => pause(aloneMs))
    await told(terminal.reports.state({}), ({ phase }) => phase === 'live')
    // Warm up: the third node starts late, a backup may be due, and freshly loaded code is slow.
    for (let n = 0; n < 2; n++) await alone()
    await told(terminal.backups.state({}), ({ task }) => !task)
    const measured: WorkloadRound[] = []
    let before = await alone()
    for (let round = 1; round <= rounds; round++)
      for (const [name, work] of Object.entries(works)) {
        const startedAt = performance.now()
        const besideMs = await sellDuring(terminal, () => work(terminal, venue))
        const workMs = performance.now() - startedAt
        const after = await alone()
        measured.push({
          name,
          workMs,
          besideMs,
          aloneMs: [...before, ...after],
          after: await sizesMb(terminal),
        })
        before = after
        say(`${round}/${rounds}: ${besideInWords(besideResult(measured.slice(-1)))}`)
      }
    return measured
  })
}

/**
 * `cli bench beside` measures sale latency during a long-running task in a venue with years of history. The baseline is
 * the latency just before and after the task. Requires Linux.
 */
export async function benchBeside({ flags, values, io }: Invocation): Promise<number> {
  const orders = countOf(values, 'sold', 142_000)
  const folder = await mkdtemp(join(tmpdir(), 'box-office-beside-'))
  try {
    await ensureBuilt()
    io.err(`Filling a venue with ${orders} orders`)
    const venue = await fillVenue(join(folder, 'house'), orders)
    const works = besideResult(await measureBeside(venue, countOf(values, 'pairs', 3), io.err))
    const load = Number(loadavg()[0]?.toFixed(1))
    if (flags.json) io.out(JSON.stringify({ name: 'beside', orders, works, load }))
    else for (const line of [...besideInWords(works), `The load was ${load}.`]) io.out(line)
    return 0
  } finally {
    await rm(folder, { recursive: true, force: true, maxRetries: 5 })
  }
}
