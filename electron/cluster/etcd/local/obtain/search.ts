import type { Message } from '#shared/base/message'
import { coded } from '#shared/languages/coded'
import { LocalClusterFailure, messageOf } from '../failure'
import type { EtcdBinary } from './binary'
import type { BinarySource } from './sources'
import { floorText, isAtLeast, minorOf, oldestThatRuns } from './versions'

/** Tries each source until one has a recent enough etcd, and remembers what happened with the other sources. */
export class Search {
  /** A message for each source that failed. */
  readonly tried: Message[] = []
  /** The first etcd found that works but has known bugs. */
  belowFloor: EtcdBinary | undefined

  /**
   * @param needed the version of the data, if there is any
   * @param minor the required minor version, if any
   */
  constructor(
    readonly needed: string | undefined,
    private readonly minor: string | undefined,
  ) {}

  async through(sources: readonly BinarySource[]): Promise<EtcdBinary | undefined> {
    for (const source of sources) {
      const found = await this.ask(source)
      if (!found) continue
      const unfit = this.whyUnfit(found)
      if (!unfit && !found.belowFloor) return found
      if (!unfit) this.belowFloor ??= found
      this.tried.push(
        unfit
          ? coded.cluster[unfit](source.name, found.version)
          : coded.cluster.olderThan(source.name, found.version, floorText),
      )
    }
    return undefined
  }

  private whyUnfit({ version }: EtcdBinary): 'tooOld' | 'olderThanData' | 'notVenues' | undefined {
    if (this.minor && minorOf(version) !== this.minor) return 'notVenues'
    if (!isAtLeast(version, oldestThatRuns)) return 'tooOld'
    return this.needed && !isAtLeast(version, this.needed) ? 'olderThanData' : undefined
  }

  private async ask(source: BinarySource): Promise<EtcdBinary | undefined> {
    try {
      return await source.find()
    } catch (error) {
      // An altered archive stops the search: do not silently fall back to another source.
      if (error instanceof LocalClusterFailure && error.reason === 'checksum') throw error
      this.tried.push(`${source.name}: ${messageOf(error).replace(/\.$/, '')}.`)
      return undefined
    }
  }
}
