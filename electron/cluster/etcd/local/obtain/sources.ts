import type { Message } from '#shared/base/message'
import { buildTarget } from '../../../../platform/os'
import { type EtcdBinary, inspectEtcd } from './binary'
import { type CacheFolder, etcdFileName } from './cache-folder'
import { DebianPackages } from './debian-package'
import { findOnPath } from './path-search'
import { type ReleaseArchive, releaseBaseUrl, unpackRelease } from './release-archive'

/** A source of etcd binaries. */
export interface BinarySource {
  name: string
  /**
   * @returns undefined if the source does not apply
   * @throws if the source applies but fails
   */
  find(): Promise<EtcdBinary | undefined>
}

/** The sources on this computer, starting with the user's explicit choice. */
export function sourcesHere(
  environment: NodeJS.ProcessEnv,
  cache: CacheFolder,
  minor?: string,
): BinarySource[] {
  const named = environment.ETCD_BIN
  return [
    { name: 'ETCD_BIN', find: async () => (named ? await inspectEtcd(named) : undefined) },
    {
      name: 'PATH',
      find: async () => {
        const found = await findOnPath(etcdFileName, environment.PATH)
        return found ? await inspectEtcd(found) : undefined
      },
    },
    { name: 'The cache folder', find: () => cache.newest(minor) },
  ]
}

/** The sources that need a download. `release` is undefined if none is pinned for this computer. */
export function sourcesElsewhere(
  environment: NodeJS.ProcessEnv,
  cache: CacheFolder,
  release: ReleaseArchive | undefined,
  onProgress: (step: Message) => void,
): BinarySource[] {
  const baseUrl = environment.TICKETCD_ETCD_MIRROR || releaseBaseUrl
  const packages = new DebianPackages(environment, onProgress)
  const packaged = (unpack: (draft: string) => Promise<string>) => async () =>
    (await packages.areHere()) ? await cache.keep(unpack) : undefined
  return [
    {
      name: 'The official release',
      find: async () => {
        if (release === undefined) throw new Error(`none is pinned for ${buildTarget}`)
        return await cache.keep(draft => unpackRelease(release, baseUrl, draft, onProgress))
      },
    },
    { name: "Debian sid's package", find: packaged(draft => packages.unpackFromSid(draft)) },
    { name: "The distribution's own package", find: packaged(draft => packages.unpackOwn(draft)) },
  ]
}
