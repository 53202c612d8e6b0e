import { get } from 'node:http'
import { setTimeout as delay } from 'node:timers/promises'

/** A node that is not listening yet refuses at once; this is how soon it is asked again. */
const askAgainMs = 20
/** A node that listens answers when it is ready; one that died meanwhile may leave us waiting. */
const answerMs = 2_000

/**
 * Resolves as soon as one node is healthy, which requires a quorum; rejects if `signal` aborts first. Counting the
 * nodes would prove nothing: an interrupted change may have left nodes that are not members.
 */
export async function waitForQuorum(endpoints: readonly string[], signal: AbortSignal): Promise<void> {
  const done = new AbortController()
  const either = AbortSignal.any([signal, done.signal])
  await Promise.any(endpoints.map(endpoint => waitUntilHealthy(endpoint, either))).finally(() => done.abort())
}

async function waitUntilHealthy(endpoint: string, signal: AbortSignal): Promise<void> {
  while (!(await isHealthy(endpoint, signal))) await delay(askAgainMs, undefined, { signal })
}

/**
 * etcd's /health makes a linearizable read, so that "true" means: there is a leader, and a quorum follows it. A cluster
 * that is full or has damaged data also has to start: only then it can be mended.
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
