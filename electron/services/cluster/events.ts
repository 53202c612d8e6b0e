import type { ClusterFinding, ClusterNode } from '#shared/cluster/contract'
import type { Quorum } from '../../cluster/etcd/health'
import type { Happened } from './diary'

/** A single sample of the cluster's state. */
export interface ClusterSnapshot {
  quorum: Quorum
  nodes: readonly ClusterNode[]
  /** The terminal that ran the nodes, if it was closed. */
  closedTill?: string | undefined
  /** Sales are paused until the changes that the cluster lost are recovered. */
  isRecovering?: boolean | undefined
  /** The node that a task has made temporarily unreachable. */
  pausing?: string | undefined
  /** Whether the paused node is being removed for good. */
  isLeaving?: boolean | undefined
}

/** A node can respond before its name is known. It can also be listed as a member before the till has its endpoint. */
const isSame = (one: ClusterNode, other: ClusterNode): boolean =>
  one.endpoint && other.endpoint ? one.endpoint === other.endpoint : one.name === other.name

/** Until a new node responds, a sample may list it twice: once by endpoint, and once as a member without an endpoint. */
const eachOnce = (nodes: readonly ClusterNode[]) =>
  nodes.filter(node => node.endpoint || !nodes.some(other => other.endpoint && isSame(other, node)))

const saysFull = ({ findings }: ClusterNode) => findings.some(({ is }) => is === 'full')

/** The other findings are about the whole cluster, though every node reports them. */
const isOwn = ({ is }: ClusterFinding) => is !== 'full' && is !== 'restless'

const monkeyIn = ({ nodes }: ClusterSnapshot): Happened[] =>
  nodes.flatMap(({ name: node, findings }) =>
    findings.filter(({ is }) => is === 'restless').map(finding => ({ is: 'found', node, finding })),
  )

/** Records the changes between consecutive samples of the cluster. */
export class Changes {
  #before: ClusterSnapshot | undefined
  #leader: string | undefined
  /** Each node's findings from the last time it responded. */
  #findings = new Map<string, readonly ClusterFinding[]>()
  /** When each condition began, in milliseconds on a monotonic clock. */
  #since = new Map<string, number>()
  /** The nodes that are deliberately paused. */
  #paused = new Set<string>()
  #isFull = false

  /** @param now milliseconds on the same monotonic clock */
  since(seen: ClusterSnapshot, now: number): Happened[] {
    const picture = { ...seen, nodes: eachOnce(seen.nodes) }
    const { pausing } = picture
    const before = this.#before
    this.#before = picture
    if (picture.nodes.some(({ answers }) => answers)) this.#isFull = picture.nodes.some(saysFull)
    const leader = picture.nodes.find(({ role }) => role === 'leader')?.name
    const led = this.#leader
    this.#leader = leader ?? led
    if (!before) {
      for (const { name, answers, findings } of picture.nodes)
        if (answers) this.#findings.set(name, findings.filter(isOwn))
      return []
    }
    const happened = [
      ...this.#quorum(before, picture, now),
      ...this.#recovery(before, picture, now),
      ...(monkeyIn(before).length > 0 ? [] : monkeyIn(picture).slice(0, 1)),
      ...(leader && led && leader !== led ? [{ is: 'leader', node: leader } as const] : []),
      // A short pause may fall between two samples, so rely on the task to report it.
      ...(pausing && pausing !== before.pausing && !picture.isLeaving
        ? [{ is: 'node-pauses', node: pausing } as const]
        : []),
      ...picture.nodes.flatMap(node => {
        const own = before.nodes.find(other => isSame(other, node))
        if (!own) return [this.#joined(node)]
        // A node without an endpoint was not polled, so it does not count as unreachable.
        const isBack = node.answers && this.#since.has(node.name)
        return own.endpoint === node.endpoint || isBack ? this.#node(own, node, now, pausing) : []
      }),
      ...before.nodes
        .filter(node => !picture.nodes.some(other => isSame(other, node)))
        .map(({ name }) => ({ is: 'left', node: name }) as const),
    ]
    const silent = picture.nodes.filter(({ answers }) => !answers).map(({ name }) => name)
    this.#paused = new Set(silent.filter(name => this.#paused.has(name)))
    return happened
  }

  #quorum(before: ClusterSnapshot, after: ClusterSnapshot, now: number): Happened[] {
    const [was, is] = [before.quorum === 'lost', after.quorum === 'lost']
    // If the store is full, sales have already stopped, and they do not resume when the nodes return.
    if (was === is || (this.#isFull && !this.#since.has('quorum'))) return []
    return is
      ? [this.#begun('quorum', now, { is: 'quorum-lost', closedTill: after.closedTill })]
      : [this.#over('quorum', now, { is: 'quorum-back' })]
  }

  #recovery(
    { isRecovering: was = false }: ClusterSnapshot,
    { isRecovering: is = false }: ClusterSnapshot,
    now: number,
  ): Happened[] {
    if (was === is) return []
    return is
      ? [this.#begun('recovery', now, { is: 'recovery-began' })]
      : [this.#over('recovery', now, { is: 'recovery-ended' })]
  }

  /** A new node takes a moment to start responding. */
  #joined({ name, answers }: ClusterNode): Happened {
    if (!answers) this.#paused.add(name)
    return { is: 'joined', node: name }
  }

  #node(before: ClusterNode, { name: node, ...after }: ClusterNode, now: number, pausing?: string) {
    const happened: Happened[] = []
    if (before.answers && !after.answers) {
      if (node === pausing) this.#paused.add(node)
      else happened.push(this.#begun(node, now, { is: 'node-silent', node }))
    }
    if (!before.answers && after.answers && !this.#paused.has(node))
      happened.push(this.#over(node, now, { is: 'node-back', node }))
    // An unreachable node reports no findings, so wait until it responds again before comparing them.
    if (!after.answers) return happened
    const known = this.#findings.get(node) ?? []
    const own = after.findings.filter(isOwn)
    this.#findings.set(node, own)
    for (const finding of own)
      if (!known.some(({ is }) => is === finding.is)) happened.push({ is: 'found', node, finding })
    // A node is healthy again when its last finding clears.
    const findings = `${node} findings`
    if (known.length === 0 && own.length > 0) this.#since.set(findings, now)
    if (known.length > 0 && own.length === 0) happened.push(this.#over(findings, now, { is: 'mended', node }))
    return happened
  }

  #begun(what: string, now: number, happened: Happened): Happened {
    this.#since.set(what, now)
    return happened
  }

  #over(what: string, now: number, happened: Happened): Happened {
    const begun = this.#since.get(what)
    this.#since.delete(what)
    return { ...happened, ...(begun !== undefined && { lastedMs: Math.round(now - begun) }) }
  }
}
