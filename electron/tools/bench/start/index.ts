import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { defaultCacheDir } from '../../../cluster/data-folder'
import { obtainEtcd } from '../../../cluster/etcd/local'
import type { Invocation } from '../../../hosts/cli/command'
import { quietLog } from '../../testing/log'
import { pairsOf } from '../flags'
import { type BenchPair, interleavedPairs } from '../measure'
import { startToCounter } from './application'
import { openPage, startCluster } from './bare'
import { type StartupTimes, startInWords, startResult } from './report'

/**
 * `cli bench start` measures the time from running `npm start` for the second time until the counter responds. The
 * baseline is a bare start of the same cluster, plus a bare page.
 */
export async function benchStart({ flags, values, io }: Invocation): Promise<number> {
  const pairs = pairsOf(values)
  const onPair = ({ ours, raw }: BenchPair<StartupTimes>, index: number) =>
    io.err(`${index + 1}/${pairs}: ${totalMs(ours)} ms beside ${totalMs(raw)} ms`)
  const result = startResult(await measureStart({ pairs, onPair }))
  if (flags.json) io.out(JSON.stringify({ name: 'start', ...result }))
  else for (const line of startInWords(result)) io.out(line)
  return 0
}

const totalMs = ({ serverMs, pageMs }: StartupTimes) => Math.round(serverMs + pageMs)

/** An unmeasured first start builds the application and fills the folder with the demo venue. */
export async function measureStart(options: {
  pairs: number
  onPair?(pair: BenchPair<StartupTimes>, index: number): void
}): Promise<BenchPair<StartupTimes>[]> {
  const { pairs, onPair } = options
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-start-'))
  try {
    const binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log: quietLog })
    await startToCounter(dataDir, '--demo')
    return await interleavedPairs(pairs, {
      ours: () => startToCounter(dataDir),
      raw: async () => ({ serverMs: await startCluster(dataDir, binary), pageMs: await openPage(dataDir) }),
      ...(onPair && { onPair }),
    })
  } finally {
    await rm(dataDir, { recursive: true, force: true, maxRetries: 5 })
  }
}
