import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { ProcessRecord } from '../../../cluster/local/supervisor-protocol'

/** The processes of a running application: itself, the supervisor of its nodes, and the nodes. */
export async function processesOf(dataDir: string): Promise<number[]> {
  const record: ProcessRecord = JSON.parse(await readFile(join(dataDir, 'etcd', 'processes.json'), 'utf8'))
  return [record.owner, record.supervisor, ...record.nodes].map(({ pid }) => pid)
}
