import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { drawPorts } from '../../../cluster/etcd/local'
import { runTool } from '../../../platform/os/run-tool'

export const released = import.meta.dirname

/** Makes a copy of a release's data folder. The copy lasts until the test ends. */
export async function unpacked(name: string): Promise<string> {
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-released-'))
  onTestFinished(() => rm(dataDir, { recursive: true, force: true }))
  await runTool('tar', ['-xzf', join(released, name), '-C', dataDir])
  await moveToFreePorts(join(dataDir, 'cluster.json'))
  return dataDir
}

/** A concurrent test may be using the ports that the folder was created with. */
async function moveToFreePorts(clusterFile: string): Promise<void> {
  const cluster = JSON.parse(await readFile(clusterFile, 'utf8'))
  for (const node of cluster.nodes) [node.clientPort, node.peerPort] = await drawPorts(2)
  await writeFile(clusterFile, JSON.stringify(cluster))
}
