import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { mkdir, rename, rm, syncFolder } from '../../../platform/os/file-system'
import { endLeftovers } from '../../etcd/local/leftovers'
import type { NodeAgentDependencies } from '../parts'

export const nodesFolder = (folder: string): string => join(folder, 'etcd')

const prefixOf = (token: string) => `${token.slice(0, 8)}-`

/** A node's folder is named after its generation and its member, so that no node can start with another node's data. */
export const nodeFolder = (folder: string, token: string, memberId: string): string =>
  join(nodesFolder(folder), prefixOf(token) + memberId)

/** Permanently moves a folder to `home`. */
export async function moveIn(folder: string, from: string, home: string): Promise<void> {
  await mkdir(nodesFolder(folder), { recursive: true, mode: 0o700 })
  await rename(from, home)
  await syncFolder(nodesFolder(folder))
}

/**
 * Takes over the first computer's node from the application. @throws LocalClusterFailure if the application is still
 * running the node
 */
export async function adopt(
  { dataDir, folder, memory, log }: NodeAgentDependencies,
  home: string,
): Promise<void> {
  const { adopts } = memory.now
  if (adopts === undefined) return
  await endLeftovers(join(dataDir, 'etcd', 'processes.json'), log)
  if (!existsSync(home)) await moveIn(folder, join(dataDir, 'etcd', adopts), home)
  await memory.commit(() => ({ adopts: undefined }))
}

/** Deletes this generation's former nodes. Nodes from other generations may contain missing sales, so they are moved aside. */
export async function clearFormerNodes(
  { dataDir, folder, memory, log }: NodeAgentDependencies,
  home: string | undefined,
): Promise<void> {
  const prefix = prefixOf(memory.now.roll.generation.token)
  for (const name of await readdir(nodesFolder(folder)).catch(() => [])) {
    const path = join(nodesFolder(folder), name)
    if (path === home) continue
    if (name.startsWith(prefix)) await rm(path, { recursive: true, force: true })
    else {
      const aside = join(dataDir, `etcd-until-${new Date().toISOString().slice(0, 19).replaceAll(':', '-')}`)
      await mkdir(aside, { recursive: true, mode: 0o700 })
      await rename(path, join(aside, name))
      log.warn(
        { 'event.action': 'node-put-aside', 'file.path': aside },
        'moved the data from an earlier generation aside',
      )
    }
  }
}
