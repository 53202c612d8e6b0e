import { stat } from 'node:fs/promises'
import { delimiter, dirname, join } from 'node:path'
import { coded } from '#shared/languages/coded'
import { platform } from '../../../platform/os'
import { mkdir } from '../../../platform/os/file-system'
import { runTool } from '../../../platform/os/run-tool'
import type { ClusterFile } from '../local/cluster-shape'
import { refuseOlderEtcd } from '../local/fit-etcd'
import { nodeDataPath, peerUrl } from '../local/node-arguments'
import type { EtcdBinary } from '../local/obtain/binary'
import { findOnPath } from '../local/obtain/path-search'
import { BackupFailure, fileFailure } from './failure'
import { requireRoom } from './room'

const toolName = platform.locations.programFile('etcdutl')
/** The space that a member preallocates for its log (etcd, server/storage/wal SegmentSizeBytes). */
const logBytes = 64 * 1024 * 1024
/** Enough for the largest store on a slow disk. */
const patienceMs = 30 * 60_000

/** @throws BackupFailure `no-tool`, with installation instructions */
export async function findRestoreTool({ path, version }: EtcdBinary): Promise<string> {
  const tool = await findOnPath(toolName, [dirname(path), process.env.PATH].join(delimiter))
  if (tool) return tool
  throw new BackupFailure('no-tool', coded.backup.noTool(toolName, version, path))
}

/** A member to be restored from a snapshot, with the URLs at which its peers will reach it. */
export interface MemberToBe {
  name: string
  peerUrls: readonly string[]
}

/**
 * The `etcdutl` arguments for one member.
 * @param options.skip revisions to skip, so that clients of the previous cluster notice that it was replaced
 */
export function restoreArguments(
  snapshot: string,
  member: MemberToBe,
  options: { dataDir: string; members: readonly MemberToBe[]; token: string; skip?: number | undefined },
): string[] {
  const { dataDir, members, token, skip } = options
  const cluster = members.flatMap(({ name, peerUrls }) => peerUrls.map(url => `${name}=${url}`))
  const flags = [
    ['data-dir', dataDir],
    ['name', member.name],
    ['initial-cluster', cluster.join(',')],
    ['initial-cluster-token', token],
    ['initial-advertise-peer-urls', member.peerUrls.join(',')],
    ...(skip === undefined
      ? []
      : [
          ['bump-revision', String(skip)],
          ['mark-compacted', 'true'],
        ]),
  ]
  return ['snapshot', 'restore', snapshot, ...flags.map(([flag, value]) => `--${flag}=${value}`)]
}

/**
 * Restores the data for each member of `cluster` from a snapshot, into its own subfolder of `folder`.
 * @throws BackupFailure, LocalClusterFailure `etcd-unfit`
 */
export async function restoreMembers(
  snapshot: string,
  cluster: ClusterFile,
  folder: string,
  options: { binary: EtcdBinary; skip?: number; onProgress?(done: number, total: number): void },
): Promise<void> {
  const { binary, skip, onProgress } = options
  await refuseOlderEtcd(binary, snapshot)
  const tool = await findRestoreTool(binary)
  const { token } = cluster
  const { size } = await stat(snapshot)
  await requireRoom(dirname(folder), cluster.nodes.length * (size + logBytes))
  const members = cluster.nodes.map(node => ({ name: node.name, peerUrls: [peerUrl(node)] }))
  for (const [done, member] of members.entries()) {
    onProgress?.(done, members.length)
    const home = join(folder, member.name)
    try {
      await mkdir(home, { recursive: true, mode: 0o700 })
    } catch (error) {
      throw fileFailure(home, error)
    }
    const told = restoreArguments(snapshot, member, { dataDir: nodeDataPath(home), members, token, skip })
    await runTool(tool, told, { timeoutMs: patienceMs }).catch((error: Error) => {
      throw new BackupFailure('failed', coded.backup.notRestored(error.message), { cause: error })
    })
  }
}

/** The revision of a snapshot's last change. @throws BackupFailure `no-tool`, or an Error for a damaged file */
export async function revisionOf(snapshot: string, binary: EtcdBinary): Promise<number> {
  const told = ['snapshot', 'status', snapshot, '--write-out=json']
  return JSON.parse(await runTool(await findRestoreTool(binary), told, { timeoutMs: patienceMs })).revision
}
