import { join } from 'node:path'
import type { Message } from '#shared/base/message'
import { coded, englishOf } from '#shared/languages/coded'
import { LocalClusterFailure } from './failure'
import { lastComplaint } from './node-log'
import { waitForQuorum } from './quorum'
import type { NodeEvent } from './supervisor-protocol'

const patienceMs = 60_000
/** How long the most advanced nodes get to elect a leader before the others start. */
const aloneMs = 10_000
/** One death may be chance; a node that dies three times in a row has a real problem. */
const deathsTooMany = 3
/** What etcd says if it finds a newer version in its log, which a kill kept from reaching its database. */
const olderThanData = /invalid downgrade/

/** Watches a start: it succeeds with a quorum, and fails when so many nodes keep dying that there will be none. */
export interface StartWatch {
  observe(event: NodeEvent): void
  /**
   * @param onDelay called when the nodes that were started do not agree on a leader soon
   * @param indexingMs how much longer than empty ones the nodes may take
   * @throws LocalClusterFailure `not-started` or `etcd-unfit`, with what the nodes said.
   */
  untilQuorum(endpoints: readonly string[], onDelay: () => void, indexingMs: number): Promise<void>
}

/** @param folder where each node has its own folder. */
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
      // Tolerate half of the nodes dying: one may be a non-member left by an interrupted change.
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
