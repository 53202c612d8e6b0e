import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { readOrDrawCluster } from '../../../cluster/etcd/local/cluster-file'
import { clientUrl, nodeArguments } from '../../../cluster/etcd/local/node-arguments'
import type { EtcdBinary } from '../../../cluster/etcd/local/obtain/binary'
import { waitForQuorum } from '../../../cluster/etcd/local/quorum'
import { launchBrowser, shown } from './browser'

/** How long a data folder's cluster takes to respond when started as bare etcd processes, in milliseconds. */
export async function startCluster(dataDir: string, binary: EtcdBinary): Promise<number> {
  const startedAt = performance.now()
  const cluster = await readOrDrawCluster(dataDir, 3)
  const nodes = cluster.nodes.map(node => {
    const folder = join(dataDir, 'etcd', node.name)
    const how = { folder, version: binary.version, as: 'member' } as const
    return spawn(binary.path, nodeArguments(cluster, node, how), { stdio: 'ignore' })
  })
  try {
    await waitForQuorum(cluster.nodes.map(clientUrl), AbortSignal.timeout(60_000))
    return performance.now() - startedAt
  } finally {
    await Promise.all(nodes.map(ended))
  }
}

async function ended(node: ChildProcess): Promise<void> {
  if (node.exitCode !== null || node.signalCode !== null) return
  const exit = once(node, 'exit')
  // Killing etcd is safe at any moment, and a graceful stop would wait for its peers.
  node.kill('SIGKILL')
  await exit
}

/** How long a browser takes to show a static file, in milliseconds. */
export async function openPage(dataDir: string): Promise<number> {
  const path = join(dataDir, 'bare-page.html')
  await writeFile(path, '<!doctype html><title>Bare</title><h1>Bare</h1>')
  const startedAt = performance.now()
  const browser = await launchBrowser()
  try {
    const page = await browser.newPage()
    await page.goto(pathToFileURL(path).href)
    await shown(page, 'h1', 'Bare')
    return performance.now() - startedAt
  } finally {
    await browser.close()
  }
}
