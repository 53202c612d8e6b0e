import { get } from 'node:http'
import { setTimeout as delay } from 'node:timers/promises'

/** A node that is not yet listening refuses each connection immediately. The pause grows, because it may start much later. */
const askAgainMs = { first: 20, longest: 200 }
/** A listening node responds once it is ready, but a node that dies in the meantime may leave the request hanging. */
const answerMs = 2_000

/**
 * Resolves as soon as one node is healthy, which requires a quorum. Rejects if `signal` aborts first. It is not enough to
 * count the nodes, because an interrupted change may have left nodes that are not members.
 */
export async function waitForQuorum(endpoints: readonly string[], signal: AbortSignal): Promise<void> {
  const done = new AbortController()
  const either = AbortSignal.any([signal, done.signal])
  await Promise.any(endpoints.map(endpoint => waitUntilHealthy(endpoint, either))).finally(() => done.abort())
}

async function waitUntilHealthy(endpoint: string, signal: AbortSignal): Promise<void> {
  for (let pauseMs = askAgainMs.first; !(await isHealthy(endpoint, signal)); pauseMs *= 1.2)
    await delay(Math.min(pauseMs, askAgainMs.longest), undefined, { signal })
}

/**
 * etcd's /health does a linearizable read, so "true" means that there is a leader with a quorum. A full or corrupt
 * cluster must also be able to start, because it can only be repaired while running.
 */
function isHealthy(endpoint: string, signal: AbortSignal): Promise<boolean> {
  return new Promise(resolve => {
    const request = get(
      `${endpoint}/health?exclude=NOSPACE&exclude=CORRUPT`,
      { signal, timeout: answerMs, agent: false },
      response => {
        resolve(response.statusCode === 200)
        response.resume()
      },
    )
    request.once('timeout', () => request.destroy(new Error('no answer')))
    request.once('error', () => resolve(false))
  })
}
