import { basename, resolve } from 'node:path'
import { runTool } from '../../../../platform/os/run-tool'
import { meetsFloor } from './versions'

/** An etcd binary that is known to run on this machine. */
export interface EtcdBinary {
  path: string
  /** As `etcd --version` prints it, such as `3.5.30`. */
  version: string
  /** True if this version is unsafe for real sales. The cluster panel then shows a warning. */
  belowFloor: boolean
}

/**
 * Runs `etcd --version`.
 * @throws if the file is missing, cannot run here, or its output does not look like etcd's.
 */
export async function inspectEtcd(path: string): Promise<EtcdBinary> {
  const answer = await runTool(path, ['--version'], { timeoutMs: 10_000 })
  const version = /^etcd Version: (\d+\.\d+\.\d+\S*)/m.exec(answer)?.[1]
  if (version === undefined) throw new Error(`${path} --version does not answer like etcd.`)
  // A node runs in its own folder, where a relative path would resolve differently. A bare name is looked up on the PATH.
  return { path: path === basename(path) ? path : resolve(path), version, belowFloor: !meetsFloor(version) }
}
