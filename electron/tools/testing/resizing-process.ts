/**
 * Resizes a data folder's embedded cluster, and kills itself and all its nodes as soon as the given step completes.
 * Prints one line to stdout describing the state it found.
 * Usage: node --import tsx resizing-process.ts DATA-DIR SIZE [STEP]
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { defaultCacheDir } from '../../cluster/data-folder'
import { connect } from '../../cluster/etcd/connection'
import { obtainEtcd, resizeCluster, startLocalCluster } from '../../cluster/etcd/local'
import type { ProcessRecord } from '../../cluster/etcd/local/supervisor-protocol'
import { put } from '../../cluster/etcd/txn'
import { quietLog } from './log'

const [dataDir = '', size, step = ''] = process.argv.slice(2)

/** Kills all processes simultaneously, like a power cut, so that none can clean up. */
function killEverything() {
  const record: ProcessRecord = JSON.parse(readFileSync(join(dataDir, 'etcd', 'processes.json'), 'utf8'))
  // The nodes belong to the supervisor's process group.
  process.kill(-record.supervisor.pid, 'SIGKILL')
  process.kill(process.pid, 'SIGKILL')
}

/**
 * Maps each step to the next. If a step's response is lost, as when a member removes itself, the step ends when the next
 * one starts.
 */
const following: Record<string, string> = {
  addLearner: 'startNode',
  promote: 'counts',
  moveLeader: 'remove',
  remove: 'dropNode',
}
let wasTried = false

/** Wraps `target` so that it kills everything as soon as `step` is done. */
const deadly = <T extends object>(target: T): T =>
  new Proxy(target, {
    get(_, name) {
      if (wasTried && name === following[step]) killEverything()
      const value: unknown = Reflect.get(target, name)
      if (name !== step || typeof value !== 'function') return value
      return async (...args: unknown[]) => {
        wasTried = true
        await value(...args)
        if (step === 'startNode') await untilAllHaveBegun()
        killEverything()
      }
    },
  })

const binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log: quietLog })
const cluster = await startLocalCluster({ dataDir, nodes: 1, binary, log: quietLog })
const connection = connect({ ...cluster, namespace: 'house/', seed: 'T01', log: quietLog })

/** A member has a name only once it has started. */
async function untilAllHaveBegun() {
  while ((await connection.care.members()).some(({ name }) => name === '')) await delay(20)
}

const found = {
  nodes: cluster.nodes.length,
  voters: (await connection.care.members({ agreed: true })).filter(({ learner }) => !learner).length,
  sales: (await connection.range('sale-', 'sale.', { countOnly: true })).count,
}
process.stdout.write(`${JSON.stringify(found)}\n`)
await connection.txn({ compare: [], success: [put(`sale-${found.sales}`, 'sold')] })
await resizeCluster(deadly(cluster), deadly(connection.care), Number(size), () => {})
connection.close()
await cluster.stop()
