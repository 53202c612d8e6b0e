import { readdir } from 'node:fs/promises'
import { delimiter, dirname, join } from 'node:path'
import { defaultCacheDir } from '../../cluster/data-folder'
import { obtainEtcd } from '../../cluster/etcd/local'
import { findOnPath } from '../../cluster/etcd/local/obtain/path-search'
import { runTool } from '../../platform/os/run-tool'
import { quietLog } from './log'

/**
 * Finds the folder containing `etcdctl`, which ships with etcd's releases and is a separate package on Debian.
 * @param folder where to unpack the Debian package, if needed
 */
export async function folderOfEtcdctl(folder: string): Promise<string> {
  const { path } = await obtainEtcd({ cacheDir: defaultCacheDir(), log: quietLog })
  const found = await findOnPath('etcdctl', [dirname(path), process.env.PATH].join(delimiter))
  if (found) return dirname(found)
  await runTool('apt-get', ['download', 'etcd-client'], { cwd: folder })
  const file = (await readdir(folder)).find(name => name.startsWith('etcd-client_')) ?? ''
  await runTool('dpkg-deb', ['--extract', file, '.'], { cwd: folder })
  return join(folder, 'usr', 'bin')
}
