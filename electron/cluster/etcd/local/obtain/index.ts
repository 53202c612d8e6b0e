import { join } from 'node:path'
import type { Message } from '#shared/base/message'
import { coded, englishOf } from '#shared/languages/coded'
import type { Log } from '../../../../platform/logging/log'
import { platform } from '../../../../platform/os'
import { needsNewer, versionOfData } from '../data-version'
import { LocalClusterFailure } from '../failure'
import type { EtcdBinary } from './binary'
import { CacheFolder } from './cache-folder'
import { type ReleaseArchive, releaseForThisComputer } from './release-archive'
import { Search } from './search'
import { sourcesElsewhere, sourcesHere } from './sources'
import { floorText, isAtLeast } from './versions'

export interface ObtainOptions {
  /** The application's cache folder; obtained etcds are kept in a folder of it. */
  cacheDir: string
  /** The data folder or the backup that this etcd is to open. No etcd is taken that is older than its data. */
  data?: string
  /** The only minor version that will do, such as `3.5`: that of the venue which this computer has joined. */
  minor?: string
  log: Log
  /** Called with a sentence about each slow step. */
  onProgress?: (step: Message) => void
  /** Where ETCD_BIN, PATH and TICKETCD_ETCD_MIRROR are read. Default: this process's own. */
  environment?: NodeJS.ProcessEnv
  /** The archive to download. Default: the one pinned for this computer. */
  release?: ReleaseArchive
}

/**
 * Finds an etcd on this computer, or fetches one: ETCD_BIN, PATH, the cache folder, the official release, the
 * distribution's package. The first wins that real use may rely on and that is not older than the data. Without one, an
 * etcd with known faults is returned with `belowFloor`, and a warning is logged.
 *
 * @throws LocalClusterFailure `etcd-missing` or `etcd-unfit` with everything that was tried, `checksum` when a download
 *   was altered.
 */
export async function obtainEtcd(options: ObtainOptions): Promise<EtcdBinary> {
  const { data, minor, log, environment = process.env } = options
  const needed = data && (await versionOfData(data))
  const search = new Search(needed, minor)
  const fit = await searchEverywhere(search, options)
  const found = fit ?? search.belowFloor
  if (!found && minor)
    throw new LocalClusterFailure(
      'etcd-missing',
      coded.start.inTurn(coded.cluster.needsVenues(minor), ...search.tried),
    )
  if (!found)
    throw data && needed
      ? needsNewer(data, needed, search.tried)
      : new LocalClusterFailure('etcd-missing', missingText(search.tried))
  const warn = (action: string, sentence: string) =>
    log.warn(
      { 'event.action': action, 'service.version': found.version },
      [sentence, ...search.tried.map(englishOf)].join(' '),
    )
  if (!fit) warn('etcd-below-floor', `etcd ${found.version} is suitable for a demo, but not for real sales.`)
  else if (environment.ETCD_BIN && fit.path !== environment.ETCD_BIN)
    warn('etcd-passed-over', `etcd ${fit.version} of ${fit.path} runs in place of the one in ETCD_BIN.`)
  return found
}

async function searchEverywhere(search: Search, options: ObtainOptions): Promise<EtcdBinary | undefined> {
  const { minor, environment = process.env, onProgress = () => {} } = options
  const { release = releaseForThisComputer(minor) } = options
  const cache = new CacheFolder(join(options.cacheDir, 'etcd'))
  const here = await search.through(sourcesHere(environment, cache, minor))
  if (here) return here
  // No distribution is ahead of the pinned release, so nothing that can be fetched would do.
  if (release && search.needed && !isAtLeast(release.version, search.needed)) return undefined
  if (search.belowFloor && (await cache.failedLately())) return undefined
  const fetched = await search.through(sourcesElsewhere(environment, cache, release, onProgress))
  if (!fetched && search.belowFloor) await cache.noteFailure()
  return fetched
}

function missingText(tried: readonly Message[]): Message {
  const how = platform.name === 'macos' ? coded.cluster.withBrew() : coded.cluster.withPackages()
  return coded.start.inTurn(coded.cluster.noEtcd(), ...tried, coded.cluster.installEtcd(floorText, how))
}
