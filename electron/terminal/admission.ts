import { setTimeout as pause } from 'node:timers/promises'
import { connectionText } from '#shared/languages/en/index'
import type { NodeTest } from '#shared/tills/connection-test'
import type { ClusterAccess } from '../cluster/etcd/access/model'
import { isAdmitted, testConnection } from '../cluster/etcd/connection-test'
import type { Log } from '../platform/logging/log'
import type { StatusBoard } from './status'

const againAfterMs = 1_000

/**
 * Resolves when an external cluster admits this terminal. Until then, every page shows each node's problem. The terminal
 * keeps retrying, because most problems are fixed on the cluster's side.
 */
export async function untilAdmitted(options: {
  /** The current connection details, which a user can correct between attempts. */
  access(): ClusterAccess & { namespace: string }
  /** Looks for the computer that invited this terminal. @returns `false` if it has revoked this terminal's access */
  lookForInviter(): Promise<boolean | undefined>
  status: StatusBoard
  log: Log
  signal: AbortSignal
}): Promise<void> {
  const { access, lookForInviter, status, log, signal } = options
  let letsIn: boolean | undefined
  for (let told = ''; ; ) {
    const tried = access()
    const tests = await testConnection(tried)
    signal.throwIfAborted()
    if (isAdmitted(tests)) return
    const nodes = tests.map(test => nodeOf(tried.hosts ? atInviter(test, letsIn === false) : test))
    status.keptOut(nodes)
    const problems = nodes.map(({ endpoint, problem }) => `${endpoint}: ${problem}`).join(' ')
    if (problems !== told) log.warn({ 'event.action': 'cluster-not-reached' }, problems)
    told = problems
    const before: boolean | undefined = letsIn
    letsIn = await lookForInviter()
    // If anything changed, report it and retry immediately.
    if (letsIn !== before || access() !== tried) continue
    await pause(againAfterMs, undefined, { signal })
  }
}

/** Interprets a node's test result when the nodes are on an inviting computer, where each node has its own port. */
function atInviter({ problem, ...test }: NodeTest, isShutOut: boolean): NodeTest {
  const endpoint = `https://${new URL(test.endpoint).hostname}`
  const code = isShutOut ? 'shut-out' : problem?.code === 'port-closed' ? 'waits-for-nobody' : undefined
  return { ...test, endpoint, problem: code ? { code, detail: '' } : problem }
}

function nodeOf({ endpoint, version, problem }: NodeTest) {
  const words = problem && connectionText.problems[problem.code]
  return {
    name: new URL(endpoint).host,
    endpoint,
    answers: !problem,
    leader: false,
    ...(version !== undefined && { version }),
    ...(words && { problem: `${words.what(problem.detail)} ${words.next}`, cause: problem }),
  }
}
