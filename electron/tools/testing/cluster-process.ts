/** Runs a data folder's embedded cluster, for tests that kill the process. Prints one line describing what is running. */

import { defaultCacheDir } from '../../cluster/data-folder'
import { obtainEtcd, startLocalCluster } from '../../cluster/etcd/local'
import { quietLog } from './log'

const [dataDir] = process.argv.slice(2)
if (dataDir === undefined) throw new Error('Which data folder?')
const binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log: quietLog })
const cluster = await startLocalCluster({ dataDir, nodes: 3, binary, log: quietLog })
const pids = cluster.nodes.map(node => node.pid)
process.stdout.write(`${JSON.stringify({ endpoints: cluster.endpoints, pids })}\n`)
