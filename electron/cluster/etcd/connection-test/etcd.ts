import { Etcd3 } from 'etcd3'
import type { Credentials } from '../access/model'
import { classify } from '../connection/classify'
import { clientOptions } from '../connection/client'
import { readWebSide } from '../connection/web-side'
import { wireFor } from '../connection/wire'
import { needsMending } from '../model'
import { type Deadline, Found } from './problem'
import { addressOf } from './route'

/** What the test learned about a node. */
export interface Introduction {
  clusterId: string
  /** Undefined if only `root` is allowed to ask for the version and the node has no HTTP endpoint. */
  version: string | undefined
  /** Authentication is enabled. */
  hasUsers: boolean
}

const messageOf = (error: unknown) => (error instanceof Error ? error.message : String(error))

/**
 * Signs in and checks for read and write access to the whole namespace, without changing anything.
 * @throws Found
 */
export async function introduce(
  endpoint: string,
  credentials: Credentials,
  namespace: string,
  deadline: Deadline,
): Promise<Introduction> {
  const { username, password, ...certificates } = credentials
  const nobody = new Etcd3(clientOptions(endpoint, certificates))
  const somebody = new Etcd3(clientOptions(endpoint, credentials))
  const call = () => ({ deadline: Date.now() + deadline.leftMs() })
  try {
    const version = await versionOf(nobody, addressOf(endpoint).host, call())
    const hasUsers = await asksForUsers(nobody, call())
    if (username !== undefined) {
      if (!hasUsers) throw new Found('nobody-signs-in')
      await nobody.auth.authenticate({ name: username, password: password ?? '' }, call()).catch(error => {
        throw /authentication failed/.test(messageOf(error))
          ? new Found('user-refused', username)
          : new Found('no-leader')
      })
    }
    const clusterId = await tryRights(somebody, namespace, call)
    return {
      clusterId,
      version: version ?? (await versionOnTheWeb(endpoint, certificates, deadline)),
      hasUsers,
    }
  } finally {
    nobody.close()
    somebody.close()
  }
}

type CallDeadline = { deadline: number }

/** The node answers this request itself, so no leader is needed. */
async function versionOf(nobody: Etcd3, host: string, call: CallDeadline): Promise<string | undefined> {
  const status = await nobody.maintenance.status({ ...call, interceptors: [] }).catch((error: unknown) => {
    if (/etcdserver: |auth: /.test(messageOf(error))) return undefined
    throw /DEADLINE_EXCEEDED/.test(messageOf(error)) ? new Found('silent', host) : new Found('not-etcd')
  })
  if (status?.leader === '0') throw new Found('no-leader')
  return status?.version
}

/** Signs in with an empty name: the error reveals whether authentication is enabled. */
async function asksForUsers(nobody: Etcd3, call: CallDeadline): Promise<boolean> {
  const answer = await nobody.auth.authenticate({ name: '', password: '' }, call).then(() => '', messageOf)
  if (/authentication is not enabled/.test(answer)) return false
  if (/authentication failed|user name is empty/.test(answer)) return true
  throw new Found('no-leader')
}

async function tryRights(somebody: Etcd3, namespace: string, call: () => CallDeadline): Promise<string> {
  const wire = wireFor(namespace)
  const because = (code: 'may-not-read' | 'may-not-write') => (error: unknown) => {
    const message = messageOf(error)
    if (/user name is empty/.test(message)) throw new Found('user-wanted')
    throw /permission denied/.test(message) ? new Found(code, namespace) : new Found('no-leader')
  }
  const all = { key: wire.from(''), range_end: wire.prefixEnd(''), limit: 1, keys_only: true }
  const { header } = await somebody.kv.range(all, call()).catch(because('may-not-read'))
  // The condition is always false, but etcd checks the permissions for both branches before evaluating it.
  await somebody.kv.txn(wire.nothing, call()).catch((error: unknown) => {
    // A full or corrupt cluster rejects all writes. The till must still be able to connect, because repairs are made from
    // a till.
    if (!needsMending(classify(error, 'write').failure)) because('may-not-write')(error)
  })
  return header.cluster_id
}

function versionOnTheWeb(
  endpoint: string,
  certificates: Credentials,
  deadline: Deadline,
): Promise<string | undefined> {
  return readWebSide(endpoint, '/version', certificates, deadline.leftMs()).then(
    text => /"etcdserver":"([^"]+)"/.exec(text)?.[1],
    () => undefined,
  )
}
