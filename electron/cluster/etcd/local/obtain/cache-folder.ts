import { randomUUID } from 'node:crypto'
import { readdir, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { platform } from '../../../../platform/os'
import { mkdir, rename, rm } from '../../../../platform/os/file-system'
import { hasEnded } from '../../../../platform/os/processes'
import { type EtcdBinary, inspectEtcd } from './binary'
import { compareVersions, minorOf } from './versions'

const draftPattern = /^draft-(\d+)-/
const failureHoldsMs = 24 * 60 * 60 * 1000

export const etcdFileName = platform.locations.programFile('etcd')

/**
 * The cache of downloaded etcd binaries, with one subfolder per version. Each subfolder is assembled as a draft and then
 * renamed atomically. An interrupted download therefore leaves nothing that could be mistaken for a working etcd.
 */
export class CacheFolder {
  private readonly failureMark: string

  constructor(readonly path: string) {
    this.failureMark = join(path, 'nothing-could-be-fetched')
  }

  /** @returns the newest working etcd in the cache (of the `minor` version, if given), or undefined if there is none */
  async newest(minor?: string): Promise<EtcdBinary | undefined> {
    const versions = (await this.entries())
      .filter(name => /^\d/.test(name) && (!minor || minorOf(name) === minor))
      .sort(compareVersions)
    for (const version of versions.reverse()) {
      const found = await inspectEtcd(join(this.path, version, etcdFileName)).catch(() => undefined)
      if (found) return found
    }
    return undefined
  }

  /**
   * Calls `fill` to put etcd's files into a draft folder, then adds them to the cache. If two processes do this
   * concurrently, the second uses the first one's result.
   *
   * @param fill returns the folder inside the draft that contains the etcd binary.
   */
  async keep(fill: (draft: string) => Promise<string>): Promise<EtcdBinary> {
    await this.sweep()
    const draft = join(this.path, `draft-${process.pid}-${randomUUID()}`)
    try {
      await mkdir(draft, { recursive: true, mode: 0o700 })
      const filled = await fill(draft)
      const { version } = await inspectEtcd(join(filled, etcdFileName))
      const home = join(this.path, version)
      const etcd = join(home, etcdFileName)
      try {
        await rename(filled, home)
      } catch (error) {
        // The rename fails if the target has files, which means that another process was faster or the cached etcd is
        // damaged.
        const kept = await inspectEtcd(etcd).catch(() => undefined)
        if (kept) return kept
        await rm(home, { recursive: true, force: true })
        await rename(filled, home).catch(() => {
          throw error
        })
      }
      return await inspectEtcd(etcd)
    } finally {
      await rm(draft, { recursive: true, force: true })
    }
  }

  /** Records that every source failed, so that later starts do not wait for them again. */
  async noteFailure(): Promise<void> {
    await mkdir(this.path, { recursive: true, mode: 0o700 })
    await writeFile(this.failureMark, '')
  }

  /** Whether every source failed within the last day. */
  async failedLately(): Promise<boolean> {
    const mark = await stat(this.failureMark).catch(() => undefined)
    return mark !== undefined && Math.abs(Date.now() - mark.mtimeMs) < failureHoldsMs
  }

  /** Removes drafts left by processes that have exited. */
  private async sweep(): Promise<void> {
    for (const name of await this.entries()) {
      const pid = Number(draftPattern.exec(name)?.[1])
      if (Number.isNaN(pid) || !(await hasEnded({ pid }))) continue
      await rm(join(this.path, name), { recursive: true, force: true })
    }
  }

  private async entries(): Promise<string[]> {
    return await readdir(this.path).catch(() => [])
  }
}
