import type { NodeTest } from '#shared/tills/connection-test'
import type { ClusterAccess, Credentials } from '../access/model'
import { certificateProblem, keyProblem } from '../access/pem'
import { checkCertificates, speaksTls } from './encryption'
import type { Introduction } from './etcd'
import { type Deadline, deadlineIn, Found } from './problem'
import { addressOf, findRoute } from './route'
import { judge } from './version'

/** The time limit for the whole test, even if no node responds. */
const patienceMs = 2_800

/** Tests the connections to all nodes in parallel, one step at a time for each node. Changes nothing in the cluster. */
export async function testConnection(access: ClusterAccess & { namespace: string }): Promise<NodeTest[]> {
  const deadline = deadlineIn(patienceMs)
  const tests = await Promise.all(
    access.endpoints.map(endpoint => tryNode(endpoint, access.credentials ?? {}, access.namespace, deadline)),
  )
  const first = tests.find(({ clusterId }) => clusterId !== undefined)?.clusterId
  return tests.map(test =>
    test.clusterId === undefined || test.clusterId === first
      ? test
      : { ...test, problem: { code: 'other-cluster', detail: '' } },
  )
}

/**
 * Unreachable nodes are ignored as long as one node is up. A mix of nodes from two clusters is rejected, because seats
 * could be sold twice.
 */
export function isAdmitted(tests: readonly NodeTest[]): boolean {
  const isHarmful = ({ problem }: NodeTest) =>
    problem?.code === 'other-cluster' || problem?.code === 'too-old-for-users'
  return tests.some(({ problem }) => !problem) && !tests.some(isHarmful)
}

async function tryNode(
  endpoint: string,
  credentials: Credentials,
  namespace: string,
  deadline: Deadline,
): Promise<NodeTest> {
  const test: NodeTest = { endpoint, belowFloor: false }
  try {
    checkFiles(credentials)
    const { clusterId, hasUsers, version } = await reach(endpoint, credentials, namespace, deadline)
    if (version !== undefined) return { ...test, clusterId, ...judge(version, hasUsers) }
    return { ...test, clusterId, ...(hasUsers && { isVersionHidden: true }) }
  } catch (error) {
    if (!(error instanceof Found)) throw error
    return { ...test, problem: error.problem }
  }
}

/** Validates certificates and keys: the user may have pasted anything. @throws Found */
function checkFiles({ authority, certificate, key }: Credentials): void {
  if (authority !== undefined && certificateProblem(authority)) throw new Found('authority-unreadable')
  if (certificate === undefined && key === undefined) return
  if (certificateProblem(certificate ?? '')) throw new Found('own-certificate-unreadable')
  const problem = keyProblem(key ?? '', certificate)
  if (problem) throw new Found(problem === 'not-its-key' ? 'own-key-of-another' : 'own-key-unreadable')
}

async function reach(
  endpoint: string,
  credentials: Credentials,
  namespace: string,
  deadline: Deadline,
): Promise<Introduction> {
  const address = addressOf(endpoint)
  await findRoute(address, deadline)
  // Loaded on demand: etcd's client takes 0.3 s to load, and a till imports this module at startup.
  const { introduce } = await import('./etcd')
  const isEncrypted = endpoint.startsWith('https:')
  if (isEncrypted) await checkCertificates(address, credentials, deadline)
  try {
    return await introduce(endpoint, credentials, namespace, deadline)
  } catch (error) {
    const isStrange = error instanceof Found && error.problem.code === 'not-etcd'
    if (isStrange && !isEncrypted && (await speaksTls(address, deadline))) throw new Found('speaks-tls')
    throw error
  }
}
