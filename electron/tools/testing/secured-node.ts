import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { Etcd3, Range } from 'etcd3'
import type { KeyPair } from '../../cluster/etcd/certificates'
import '../../cluster/etcd/connection/no-name-for-addresses'
import { defaultCacheDir } from '../../cluster/data-folder'
import { obtainEtcd } from '../../cluster/etcd/local'
import { drawPorts } from '../../cluster/etcd/local/ports'
import { quietLog } from './log'

export interface SecuredNodeOptions {
  /** The node's certificate; without it the node speaks plain HTTP. */
  certificate?: KeyPair
  /** Clients must present a certificate issued by this authority. */
  clientAuthority?: string
  /** Whether the node's auth tokens are stored or signed, and how long they last. */
  tokens?: { kind: 'kept' | 'signed'; ttlSeconds: number }
  /** The node serves its metrics at a separate address, which tills are not given. */
  hidesMeasurements?: true
  /** The size at which the store is full. */
  quotaBytes?: number
}

/** A single etcd node with certificates and users, as a venue would run it. */
export interface SecuredNode extends AsyncDisposable {
  readonly endpoint: string
  /** Makes the node present this certificate on all new connections. */
  show(certificate: KeyPair): Promise<void>
}

/** Starts one node on loopback, in its own folder. */
export async function startSecuredNode(options: SecuredNodeOptions = {}): Promise<SecuredNode> {
  const { certificate, clientAuthority, tokens, hidesMeasurements, quotaBytes } = options
  const { path } = await obtainEtcd({ cacheDir: defaultCacheDir(), log: quietLog })
  const folder = await mkdtemp(join(tmpdir(), 'box-office-secured-'))
  const file = async (name: string, text: string) => {
    await writeFile(join(folder, name), text)
    return join(folder, name)
  }
  const show = async (pair: KeyPair) => {
    await file('node.pem', pair.certificate)
    await file('node.key', pair.key)
  }
  const secured = []
  if (certificate) {
    await show(certificate)
    secured.push(`--cert-file=${join(folder, 'node.pem')}`, `--key-file=${join(folder, 'node.key')}`)
  }
  if (clientAuthority !== undefined)
    secured.push('--client-cert-auth', `--trusted-ca-file=${await file('clients.pem', clientAuthority)}`)

  if (tokens?.kind === 'kept') secured.push(`--auth-token-ttl=${tokens.ttlSeconds}`)
  if (tokens?.kind === 'signed') {
    const key = await file('tokens.key', 'a key of this test')
    secured.push(`--auth-token=jwt,sign-method=HS256,priv-key=${key},ttl=${tokens.ttlSeconds}s`)
  }

  if (quotaBytes !== undefined) secured.push(`--quota-backend-bytes=${quotaBytes}`)

  const scheme = certificate ? 'https' : 'http'
  const [port, peerPort, webPort] = await drawPorts(3)
  if (hidesMeasurements) secured.push(`--listen-client-http-urls=${scheme}://127.0.0.1:${webPort}`)
  const [endpoint, peer] = [`${scheme}://127.0.0.1:${port}`, `http://127.0.0.1:${peerPort}`]
  const node = spawn(
    path,
    [
      ...[`--data-dir=${join(folder, 'data')}`, `--listen-client-urls=${endpoint}`],
      ...[`--advertise-client-urls=${endpoint}`, `--listen-peer-urls=${peer}`],
      ...[`--initial-advertise-peer-urls=${peer}`, `--initial-cluster=default=${peer}`],
      // The lowest bcrypt cost keeps password hashing fast.
      ...['--bcrypt-cost=4', '--enable-grpc-gateway=false', ...secured],
    ],
    { stdio: ['ignore', 'ignore', 'pipe'] },
  )
  const end = () => void node.kill('SIGKILL')
  process.once('exit', end)
  await untilServing(node.stderr)
  return {
    endpoint,
    show,
    async [Symbol.asyncDispose]() {
      process.off('exit', end)
      const gone = once(node, 'exit')
      end()
      await gone
      await rm(folder, { recursive: true, force: true })
    },
  }
}

async function untilServing(log: NodeJS.ReadableStream): Promise<void> {
  const said: string[] = []
  await new Promise<void>((resolve, reject) => {
    createInterface({ input: log })
      .on('line', line => {
        said.push(line)
        if (line.includes('serving client traffic')) resolve()
      })
      .on('close', () => reject(new Error(`etcd did not start: ${said.slice(-3).join('\n')}`)))
  })
}

/** Changes other users' permissions, as root. */
export interface EtcdUsers extends AsyncDisposable {
  /** Grants the user read-write or read-only access under the prefix. */
  permit(username: string, prefix: string, what?: 'Readwrite' | 'Read'): Promise<void>
  /** Revokes the user's access under the prefix. */
  forbid(username: string, prefix: string): Promise<void>
}

/** The superuser. */
export const root = { username: 'root', password: 'of-root' }

/** Creates `root` and these users, then enables authentication. Each user gets a role with the same name and no permissions. */
export async function demandSignIn(
  { endpoint }: Pick<SecuredNode, 'endpoint'>,
  passwords: Readonly<Record<string, string>>,
  authority?: string,
): Promise<EtcdUsers> {
  const tls = authority === undefined ? {} : { credentials: { rootCertificate: Buffer.from(authority) } }
  const open = new Etcd3({ hosts: endpoint, ...tls })
  await open.user('root').create(root.password)
  await open.role('root').create()
  await open.user('root').addRole('root')
  for (const [username, password] of Object.entries(passwords)) {
    await open.role(username).create()
    await open.user(username).create(password)
    await open.user(username).addRole(username)
  }
  await open.auth.authEnable()
  open.close()
  const keeper = new Etcd3({ hosts: endpoint, ...tls, auth: root })
  return {
    async permit(username, prefix, permission = 'Readwrite') {
      await keeper.role(username).grant({ permission, range: Range.prefix(prefix) })
    },
    async forbid(username, prefix) {
      await keeper.role(username).revoke({ permission: 'Readwrite', range: Range.prefix(prefix) })
    },
    async [Symbol.asyncDispose]() {
      keeper.close()
    },
  }
}
