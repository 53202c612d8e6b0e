import { join } from 'node:path'
import type { Message } from '#shared/base/message'
import { coded } from '#shared/languages/coded'
import { buildTarget, platform } from '../../../../platform/os'
import { mkdir } from '../../../../platform/os/file-system'
import { runTool } from '../../../../platform/os/run-tool'
import { LocalClusterFailure } from '../failure'
import { download } from './download'
import { minorOf } from './versions'

/** One of etcd's official release archives, with the SHA-256 that public projects pin for it. */
export interface ReleaseArchive {
  version: string
  fileName: string
  sha256: string
}

const pinned = (ending: string, sha256: string, version = '3.6.14'): ReleaseArchive => ({
  version,
  fileName: `etcd-v${version}-${ending}`,
  sha256,
})

/** The releases for a new venue, keyed by Node's platform and architecture names. */
export const releases: Record<string, ReleaseArchive> = {
  'linux-x64': pinned(
    'linux-amd64.tar.gz',
    'ffe840ff9295808e88cce2794a18a5ac87f12a5203c8314d0bf6aa119b41bac5',
  ),
  'linux-arm64': pinned(
    'linux-arm64.tar.gz',
    'fa1b80565ee6fc2df1ae6f57a508b221f3ecc7d591c317c581cd8281b0842b3e',
  ),
  'darwin-arm64': pinned(
    'darwin-arm64.zip',
    'fd154573a1f4c098c214d8233507d2766c43a164f7e339c0385aae71d9a1afaf',
  ),
  'darwin-x64': pinned(
    'darwin-amd64.zip',
    '17b8639cf303fee6c35958278d557263215a9a8f8c15fd89022b5aa67091b228',
  ),
  'win32-x64': pinned(
    'windows-amd64.zip',
    '117a5c7cc0315984388ccffe1f3bd0e95fc2d5663440dea61c27d3fdc0e879b2',
  ),
}

/** The releases for a computer that joins a venue running etcd 3.5. No checksums are known for other systems. */
const olderReleases: Record<string, ReleaseArchive> = {
  'linux-x64': pinned(
    'linux-amd64.tar.gz',
    '5025b5b24d81a9616b6e284ccd439b9a3df055ef8fdcdc142af3ec8f6a3b3c95',
    '3.5.33',
  ),
  'win32-x64': pinned(
    'windows-amd64.zip',
    'b79bafe87112c607ca95cb059edbd31fab7624371a8a0be11eef24bbafb3f33f',
    '3.5.30',
  ),
}

/** Where etcd's releases are published. A venue behind a firewall can set TICKETCD_ETCD_MIRROR to a mirror. */
export const releaseBaseUrl = 'https://github.com/etcd-io/etcd/releases/download'

/**
 * @param minor such as `3.5`. Defaults to the version for a new venue.
 * @returns the archive for this computer, or undefined if none is pinned.
 */
export function releaseForThisComputer(minor?: string): ReleaseArchive | undefined {
  if (minor === undefined) return releases[buildTarget]
  return [releases, olderReleases]
    .map(of => of[buildTarget])
    .find(one => one && minorOf(one.version) === minor)
}

/**
 * Downloads, verifies and unpacks a release.
 *
 * @returns the folder containing the etcd binary.
 * @throws LocalClusterFailure `checksum` if the archive does not match the published one, or any other error if it could
 * not be obtained.
 */
export async function unpackRelease(
  release: ReleaseArchive,
  baseUrl: string,
  draft: string,
  onProgress: (step: Message) => void,
): Promise<string> {
  const archive = join(draft, release.fileName)
  const url = `${baseUrl.replace(/\/+$/, '')}/v${release.version}/${release.fileName}`
  onProgress(coded.cluster.downloading(release.version))
  const sum = await download(url, archive, (doneBytes, totalBytes) => {
    const done = String(megabytes(doneBytes))
    onProgress(
      totalBytes === undefined
        ? coded.cluster.downloaded(release.version, done)
        : coded.cluster.downloadedOf(release.version, done, String(megabytes(totalBytes))),
    )
  })
  if (sum !== release.sha256) {
    throw new LocalClusterFailure('checksum', coded.cluster.archiveAltered(url, sum, release.sha256))
  }
  onProgress(coded.cluster.unpacking(release.version))
  const unpacked = join(draft, 'unpacked')
  await mkdir(unpacked)
  // GNU tar reads the Linux .tar.gz. The tar on macOS and Windows also reads the .zip built for those systems.
  await runTool(platform.locations.tar, [
    '-xf',
    archive,
    '-C',
    unpacked,
    '--strip-components=1',
    '--no-same-owner',
  ])
  return unpacked
}

const megabytes = (bytes: number): string => (bytes / 1e6).toFixed(1)
