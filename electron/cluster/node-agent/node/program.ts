import { existsSync } from 'node:fs'
import { link, realpath } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { platform } from '../../../platform/os'
import { copyFile, mkdir, rename, rm } from '../../../platform/os/file-system'
import { defaultCacheDir } from '../../data-folder'
import { findRestoreTool } from '../../etcd/backup/restore-members'
import { type EtcdBinary, obtainEtcd } from '../../etcd/local'
import { versionOfData } from '../../etcd/local/data-version'
import type { ObtainOptions } from '../../etcd/local/obtain'
import { inspectEtcd } from '../../etcd/local/obtain/binary'
import { compareVersions, isAtLeast, minorOf } from '../../etcd/local/obtain/versions'
import { dataKeepersIn, entryOf, type Roster } from '../rules/roster'

const programName = platform.locations.programFile('etcd')

/** The newest minor version of etcd that all the computers storing data have available. */
export const commonEtcd = (roster: Roster): string | undefined =>
  dataKeepersIn(roster)
    .flatMap(id => entryOf(roster, id).etcd ?? [])
    .sort(compareVersions)[0]

const laterOf = (one: string, other = one) => (isAtLeast(one, other) ? one : other)

/**
 * Manages the etcd binaries of the node agent in `folder`. If one computer ran a newer version on its own, the data would
 * be upgraded irreversibly and the other computers could not join. A copy of each minor version is therefore kept in the
 * folder, where it survives updates.
 */
export function programsIn(
  folder: string,
  options: Pick<ObtainOptions, 'log' | 'environment' | 'release'> & { cacheDir?: string },
) {
  const keptFor = (version: string) => join(folder, 'programs', minorOf(version))
  const kept = (minor: string) => inspectEtcd(join(keptFor(minor), programName)).catch(() => undefined)

  async function obtain(wanted: Pick<ObtainOptions, 'data' | 'minor'>): Promise<EtcdBinary> {
    const binary = await obtainEtcd({
      ...options,
      cacheDir: options.cacheDir ?? defaultCacheDir(),
      ...wanted,
    })
    await keep(binary, keptFor(binary.version))
    return binary
  }
  /** The binary that this computer would use on its own. */
  const own = () => obtain({ data: folder })
  /** @throws LocalClusterFailure if this computer does not have that version and cannot download it */
  const ofMinor = async (minor: string) => (await kept(minor)) ?? obtain({ minor })

  return {
    own,
    ofMinor,
    /**
     * The binary for this computer's node. This is the version that all computers have, unless the data needs a newer
     * one.
     * @param announce records this computer's minor version, and returns the updated roster
     * @throws LocalClusterFailure
     */
    async forNode(roster: Roster, announce: (minor: string) => Roster): Promise<EtcdBinary> {
      const [binary, data] = await Promise.all([own(), versionOfData(folder)])
      const minor = minorOf(binary.version)
      // A computer without data adopts the venue's version, so that it does not hold the others back.
      const common = commonEtcd(announce(data ? minor : laterOf(minor, commonEtcd(roster))))
      const wanted = laterOf(common ?? minor, data)
      if (wanted === minor) return binary
      // If this node has never run the wanted version, its data was written by this computer's own version.
      return data ? ((await kept(wanted)) ?? binary) : ofMinor(wanted)
    },
  }
}

async function keep(binary: EtcdBinary, kept: string): Promise<void> {
  if (existsSync(kept)) return
  const draft = `${kept}.part`
  await rm(draft, { recursive: true, force: true })
  await mkdir(draft, { recursive: true, mode: 0o700 })
  const take = async (from: string, name: string) =>
    link(await realpath(from), join(draft, name)).catch(() => copyFile(from, join(draft, name)))
  await take(binary.path, programName)
  const tool = await findRestoreTool(binary).catch(() => undefined)
  if (tool) await take(tool, basename(tool))
  await rename(draft, kept)
}
