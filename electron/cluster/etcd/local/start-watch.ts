import { join } from 'node:path'
import type { Message } from '#shared/base/message'
import { coded, englishOf } from '#shared/languages/coded'
import { LocalClusterFailure } from './failure'
import { lastComplaint } from './node-log'
import { waitForQuorum } from './quorum'
import type { NodeEvent } from './supervisor-protocol'

const patienceMs = 60_000
/** How long the most up-to-date nodes get to elect a leader before the others start. */
const aloneMs = 10_000
/** One crash may be a fluke, but a node that crashes three times in a row has a real problem. */
const deathsTooMany = 3
/** The error that etcd prints if it was killed while a newer version was in its log but not yet in its database. */
const olderThanData = /invalid downgrade/

/** Watches a cluster's startup, which succeeds once there is a quorum and fails if too many nodes keep crashing. */
export interface StartWatch {
  observe(event: NodeEvent): void
  /**
   * @param onDelay called if the started nodes are slow to elect a leader
   * @param indexingMs the extra time allowed for the nodes to index their data
   * @throws LocalClusterFailure `not-started` or `etcd-unfit`, with the nodes' error messages.
   */
  untilQuorum(endpoints: readonly string[], onDelay: () => void, indexingMs: number): Promise<void>
}

/** @param folder the parent of the node folders. */
export function startWatch(folder: string): StartWatch {
  const deaths = new Map<string, number>()
  const hopeless = new AbortController()
  let lastDeath: NodeEvent | undefined
  let size = Number.POSITIVE_INFINITY
  let delayed = () => {}

  const explain = async (waitedMs: number): Promise<Message> => {
    if (lastDeath?.type !== 'exited') return coded.cluster.tooFewAnswered(Math.round(waitedMs / 1000))
    const { name, problem, signal, exitCode } = lastDeath
    const ending = problem ?? (signal ? `ended by ${signal}` : `ended with status ${exitCode}`)
    const complaint = await lastComplaint(join(folder, name))
    return `${name}: ${ending}${complaint ? `, saying "${complaint}"` : ''}.`
  }

  return {
    observe: event => {
      if (event.type !== 'exited') return
      lastDeath = event
      deaths.set(event.name, (deaths.get(event.name) ?? 0) + 1)
      const dying = [...deaths.values()].filter(count => count >= deathsTooMany).length
      // Tolerate crashes in up to half of the nodes, because an interrupted change may have left a node that is not a
      // member.
      if (dying > size / 2) hopeless.abort()
      else if (dying > 0) delayed()
    },
    untilQuorum: async (endpoints, onDelay, indexingMs) => {
      size = endpoints.length
      delayed = onDelay
      const timer = setTimeout(onDelay, aloneMs + indexingMs)
      try {
        await waitForQuorum(
          endpoints,
          AbortSignal.any([hopeless.signal, AbortSignal.timeout(patienceMs + indexingMs)]),
        )
      } catch (error) {
        const why = await explain(patienceMs + indexingMs)
        const reason = olderThanData.test(englishOf(why)) ? 'etcd-unfit' : 'not-started'
        throw new LocalClusterFailure(reason, coded.cluster.doesNotStart(why), { cause: error })
      } finally {
        clearTimeout(timer)
        delayed = () => {}
      }
    },
  }
}
