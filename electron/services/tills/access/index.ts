import { setTimeout as pause } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { bulkhead } from 'cockatiel'
import { Refusal } from '#shared/contract/refusals'
import type { AccessState, WantedAccess } from '#shared/tills/access-contract'
import type { NodeTest } from '#shared/tills/connection-test'
import { readCode } from '#shared/tills/invitation-code'
import { clusterFolder } from '../../../cluster/data-folder'
import type { ClusterAccess } from '../../../cluster/etcd/access/model'
import { isAdmitted, testConnection } from '../../../cluster/etcd/connection-test'
import { expectFreeToLeave, type Joined, joinVenue, type NodeAgent } from '../../../cluster/node-agent'
import type { Log } from '../../../platform/logging/log'
import { acceptInvitation } from './accept-invitation'
import { completed } from './kept-credentials'
import { isKnownTo, type KnownTill } from './known-folder'
import { refreshed, stayLetIn } from './stay-let-in'

/** A code works only once, so retry if a busy computer misses the connection test's deadline. */
const afterCode = { tries: 5, apartMs: 500 }

/** The non-secret details of a saved cluster. */
interface SavedAccess extends Pick<ClusterAccess, 'endpoints' | 'namespace' | 'keeper'> {
  /** The subfolder of the data folder that holds the terminal's state for that cluster. */
  folder: string
  username?: string | undefined
}

/** Stores the cluster that a terminal will use from its next start. */
export interface AccessStore {
  read(): Promise<SavedAccess | undefined>
  write(access: ClusterAccess, folder: string): Promise<void>
  remove(): Promise<void>
  secretsKeptBy(): Promise<'system' | 'file'>
}

/** Whether the access was saved, and the test result of each node. */
type Saved = { saved: boolean; nodes: NodeTest[] }

type NamespacedAccess = ClusterAccess & { namespace: string }

export type TillAccessService = ReturnType<typeof createAccess>

/** Manages which cluster this terminal uses and how it connects, both now and after the next restart. */
export function createAccess(options: {
  /** With no endpoints, the cluster in use is the embedded one, which starts and stops with the terminal. */
  inUse: NamespacedAccess
  dataDir: string
  ownNodeAgent(): NodeAgent | undefined
  /** The folder that holds the terminal's state for the cluster in use. */
  folder: string
  /** The id of the cluster in use, if this terminal knows it. */
  clusterId(): Promise<string | undefined>
  /** The name that other tills show for this till before it is enrolled. It consists of the computer and data folder. */
  name: string
  /** The unique id of this till's data folder. */
  folderId(): Promise<string>
  /** This till's identity in the cluster in use; undefined before enrolment. */
  till(): Promise<KnownTill | undefined>
  /** The code of this till's own open invitation. */
  ownCode(): string | undefined
  store: AccessStore
  log: Log
}) {
  const { folder, clusterId, name, folderId, till, ownCode, store, log } = options
  const isOwn = () => inUse.endpoints.length === 0
  const topology = () => options.ownNodeAgent()?.state().house
  const queue = bulkhead(1, Number.MAX_SAFE_INTEGER)
  const closing = new AbortController()
  let inUse = options.inUse
  const listeners = new Set<(access: NamespacedAccess) => void>()

  const known = ({
    endpoints,
    namespace = inUse.namespace,
    username,
    keeper,
  }: Omit<SavedAccess, 'folder'>) => ({
    endpoints: [...endpoints],
    namespace,
    ...(username !== undefined && { username }),
    ...(keeper !== undefined && { isShared: true as const }),
  })
  /** @param isEdit whether to fill in missing credentials from the current ones, if these nodes are allowed to receive them */
  const wanted = (access: WantedAccess | undefined, isEdit = false): NamespacedAccess => {
    if (!access) return inUse
    const { endpoints, namespace, ...given } = access
    return { endpoints, namespace, credentials: isEdit ? completed(access, inUse) : given }
  }

  /** A terminal has a separate identity in each cluster, with its own numbers and unfinished sales. */
  const folderIn = async (id: string, given: NamespacedAccess, here: string | undefined): Promise<string> => {
    const { namespace, hosts, credentials } = given
    // A matching CA means that the inviter is the same, even if a restore gave its cluster a new id.
    const isSameInviter = hosts && inUse.hosts && credentials?.authority === inUse.credentials?.authority
    if (namespace === inUse.namespace) {
      if (id === here || isSameInviter) return folder
      const known = isOwn() ? undefined : await till()
      if (known && (await isKnownTo(given, known, log))) return folder
    }
    return clusterFolder(id, namespace)
  }

  /** Saves the connection details if at least one node admits this terminal and no node rules out the cluster. */
  const save = async (given: NamespacedAccess, leaving = topology): Promise<Saved> => {
    expectFreeToLeave(leaving())
    const nodes = await testConnection(given)
    const id = nodes.find(({ problem }) => !problem)?.clusterId
    if (id === undefined || !isAdmitted(nodes)) return { saved: false, nodes }
    const here = await clusterId()
    if (isOwn() && id === here) {
      const problem = { code: 'own-cluster', detail: '' } as const
      return { saved: false, nodes: nodes.map(node => ({ ...node, problem })) }
    }
    const below = await folderIn(id, given, here)
    await queue.execute(() => store.write(given, below))
    log.info(
      { 'event.action': 'access-saved', 'server.address': given.endpoints },
      'saved a different cluster connection for the next start',
    )
    return { saved: true, nodes }
  }

  /** Switches to new addresses or credentials for the same cluster. */
  const use = async (next: NamespacedAccess) => {
    await queue.execute(async () => {
      // An admin may have chosen another cluster for the next start.
      if ((await store.read())?.folder === folder) await store.write(next, folder)
    })
    inUse = next
    log.info(
      { 'event.action': 'access-renewed', 'server.address': next.endpoints },
      'the cluster has new addresses',
    )
    for (const listener of listeners) listener(next)
  }

  /** @returns undefined if the code was not issued by a node agent */
  async function joinComputers(code: string, leaving = topology) {
    const read = readCode(code)
    if (!('invitation' in read)) return undefined
    const joined = await joinVenue(read.invitation, {
      ...options,
      keeper: inUse.keeper,
      topology: leaving(),
    })
    if (joined && joined.keeper === inUse.keeper)
      await options.ownNodeAgent()?.ask('lookAt', read.invitation.address)
    return joined
  }
  const joinInviter = async (code: string) =>
    acceptInvitation(code, { folder: name, folderId: await folderId() })
  const savePatiently = async (granted: NamespacedAccess, leaving: typeof topology): Promise<Saved> => {
    for (let tries = 1; ; tries++) {
      const result = await save(granted, leaving)
      if (result.saved || tries === afterCode.tries) return result
      const problems = result.nodes.map(({ problem }) => problem?.code)
      log.warn({ 'event.action': 'join-unanswered', problems }, 'the inviting venue is not reachable yet')
      await pause(afterCode.apartMs)
    }
  }

  return {
    /** The current connection details for the cluster in use. */
    inUse: () => inUse,

    async state(): Promise<AccessState> {
      const next = await store.read()
      return {
        ...(!isOwn() && { now: known({ ...inUse, username: inUse.credentials?.username }) }),
        ...(next && { next: known(next) }),
        ...(inUse.hosts && { isInvited: true }),
        secretsKeptBy: await store.secretsKeptBy(),
      }
    },

    test: (access: WantedAccess | undefined, isEdit?: boolean): Promise<NodeTest[]> =>
      testConnection(wanted(access, isEdit)),

    save: (access: WantedAccess | undefined, isEdit?: boolean): Promise<Saved> =>
      save(wanted(access, isEdit)),

    /**
     * Accepts an invitation and saves the access that it grants. A voting node may leave only if its cluster `hasGivenWay`.
     * @throws Refusal `INVITATION_UNUSABLE`
     */
    async join(code: string, { hasGivenWay = false } = {}): Promise<Saved> {
      const leaving = hasGivenWay ? () => undefined : topology
      if (isDeepStrictEqual(readCode(code), readCode(ownCode() ?? '')))
        throw new Refusal('INVITATION_UNUSABLE', { reason: 'own' })
      const joined = await joinComputers(code, leaving)
      if (!joined) return savePatiently(await joinInviter(code), leaving)
      await queue.execute(() =>
        store.write(joined, joined.isSameTill ? folder : clusterFolder(joined.houseId)),
      )
      return { saved: true, nodes: [] }
    },

    /** Like `join`, but for when this till's own venue is on another computer. The terminal must restart afterwards. */
    async rejoin(code: string): Promise<void> {
      const next = (await joinComputers(code)) ?? (await joinInviter(code))
      await queue.execute(() => store.write(next, folder))
      inUse = next
    },

    /** Records that the cluster is now reached through a node agent, and switches over once `start` has started the agent. */
    async share<T>({ endpoints, namespace, keeper }: Joined, start: () => Promise<T>): Promise<T> {
      const next = { endpoints, namespace, keeper, hosts: undefined, credentials: undefined }
      await queue.execute(() => store.write(next, folder))
      const started = await start()
      await use(next)
      return started
    },

    /** The node agent stores the voting nodes, so they are not saved here. */
    followVoters(endpoints: readonly string[]): void {
      if (isDeepStrictEqual(endpoints, inUse.endpoints)) return
      inUse = { ...inUse, endpoints }
      for (const listener of listeners) listener(inUse)
    },

    /**
     * Looks for the computer that invited this till and switches to its current address.
     * @param host an address that the user gave, in addition to the remembered ones
     * @returns whether the inviter still admits this till; undefined if it was not found, or there is no inviter
     */
    async lookForInviter(host?: string): Promise<boolean | undefined> {
      if (!inUse.hosts) return undefined
      const at = host === undefined ? inUse : { ...inUse, hosts: [host, ...inUse.hosts] }
      let next: NamespacedAccess | undefined
      try {
        next = await refreshed(at, {}, closing.signal)
      } catch {
        return undefined
      }
      if (next && next !== inUse) await use(next)
      return next !== undefined
    },

    /** Calls `listener` when the addresses or credentials of the cluster in use change. */
    onMoved: (listener: (access: NamespacedAccess) => void) => void listeners.add(listener),

    /** Keeps an invited till's access valid while the terminal runs. */
    stay({ onShutOut, moveIn }: { onShutOut(): void; moveIn(joined: Joined): Promise<unknown> }) {
      const { signal } = closing
      const moveOver = async (code: string) => {
        const joined = await joinComputers(code)
        if (!joined) throw new Error('No node agent is reachable at the address in the code.')
        await moveIn(joined)
      }
      if (inUse.hosts) void stayLetIn({ access: () => inUse, use, onShutOut, moveOver, signal, log })
    },

    async forget(): Promise<void> {
      expectFreeToLeave(topology())
      await queue.execute(() => store.remove())
      log.info({ 'event.action': 'access-forgotten' }, 'the next start uses this computer’s own cluster')
    },

    close: () => closing.abort(),
  }
}
