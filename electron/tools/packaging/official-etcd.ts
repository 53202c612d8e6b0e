import { mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { unzipSync } from 'fflate'
import { download } from '../../cluster/etcd/local/obtain/download'
import type { ReleaseArchive } from '../../cluster/etcd/local/obtain/release-archive'

/**
 * Puts the binaries from etcd's official Windows release into `folder`. Never falls back to a locally installed etcd.
 * @throws if the archive does not match the pinned checksum
 */
export async function addOfficialEtcd(
  folder: string,
  release: ReleaseArchive,
  baseUrl: string,
): Promise<void> {
  await mkdir(folder, { recursive: true })
  const url = `${baseUrl.replace(/\/+$/, '')}/v${release.version}/${release.fileName}`
  const archive = join(folder, release.fileName)
  try {
    const sum = await download(url, archive, () => {})
    if (sum !== release.sha256)
      throw new Error(`${url} has the checksum ${sum} instead of ${release.sha256}.`)
    const files = unzipSync(await readFile(archive), {
      filter: ({ name }) => /\/etcd(utl)?\.exe$/.test(name),
    })
    for (const [name, bytes] of Object.entries(files)) await writeFile(join(folder, basename(name)), bytes)
  } finally {
    await rm(archive, { force: true })
  }
}
