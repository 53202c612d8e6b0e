import { readdir } from 'node:fs/promises'
import { delimiter, dirname, join } from 'node:path'
import { defaultCacheDir } from '../../cluster/data-folder'
import { obtainEtcd } from '../../cluster/etcd/local'
import { findOnPath } from '../../cluster/etcd/local/obtain/path-search'
import { runTool } from '../../platform/os/run-tool'
import { quietLog } from './log'

/**
 * The folder of an `etcdctl`: it comes with etcd's releases, and on Debian in a package of its own.
 * @param folder where that package may be unpacked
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
