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
  /** The application's cache folder. Downloaded etcd binaries are kept in a subfolder. */
  cacheDir: string
  /** The data folder or backup that etcd will open. Versions older than this data are skipped. */
  data?: string
  /** The required minor version, such as `3.5`, to match the venue that this computer has joined. */
  minor?: string
  log: Log
  /** Called with a message for each slow step. */
  onProgress?: (step: Message) => void
  /** The source of ETCD_BIN, PATH and TICKETCD_ETCD_MIRROR. Defaults to this process's environment. */
  environment?: NodeJS.ProcessEnv
  /** The archive to download. Default: the one pinned for this computer. */
  release?: ReleaseArchive
}

/**
 * Finds or downloads an etcd. It tries ETCD_BIN, PATH, the cache folder, the official release and the distribution's
 * package, in that order. Returns the first etcd that is safe for production and not older than the data. Failing that,
 * it logs a warning and returns an etcd with known bugs, marked `belowFloor`.
 *
 * @throws LocalClusterFailure `etcd-missing` or `etcd-unfit`, listing everything that was tried, or `checksum` if a
 * download was altered.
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
  // No distribution has a newer etcd than the pinned release, so no download would be new enough.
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
