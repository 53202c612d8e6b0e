import type { Connection, EtcdMember, MemberStatus } from '../model'
import { LastingFindings } from './findings'
import { type Measurements, readMeasurements } from './measurements'
import type { MonitoredNode } from './node'
import { type NodePerformance, PaceKeeper } from './pace'

interface NodeMeasurement {
  keeper: PaceKeeper
  last?: { pace: NodePerformance; details: Measurements['details'] } | undefined
}

type HealthConnection = Pick<Connection, 'members' | 'care' | 'endpoints'>

export interface Naming {
  /** The fallback name for a node that has never reported its own name. */
  nameOf(endpoint: string): string
  /**
   * Computer names keyed by endpoint. Used when each computer runs one node behind a forwarded port, in which case only
   * voters are listed.
   */
  computers?(): Record<string, string> | undefined
}

/** Combines each node's own reports with the cluster's member list. */
export class NodeBook {
  #connection: HealthConnection
  #naming: Naming
  #members: readonly EtcdMember[] = []
  #statuses: readonly MemberStatus[] = []
  /** The alarms, fetched separately if the user is not allowed to read the status. Undefined until a node has listed them. */
  #alarms: Awaited<ReturnType<HealthConnection['care']['alarms']>> | undefined
  #measured = new Map<string, NodeMeasurement>()
  #measuredTerm = 0
  /** Whether a node has come back since the last measurements. It may have restarted with a different quota. */
  #hasReturned = false
  #findings = new LastingFindings()
  /** The member id last seen at each endpoint, so that a dead node keeps its name. */
  #ids = new Map<string, string>()
  #since = new Map<string, { answers: boolean; at: number }>()

  constructor(connection: HealthConnection, naming: Naming) {
    this.#connection = connection
    this.#naming = naming
  }

  /** Fetches each node's status. */
  async askStatus(): Promise<void> {
    this.#statuses = await this.#connection.members()
    for (const status of this.#statuses) {
      if (status.answers && status.memberId) this.#ids.set(status.endpoint, status.memberId)
      if (this.#since.get(status.endpoint)?.answers === status.answers) continue
      this.#since.set(status.endpoint, { answers: status.answers, at: Date.now() })
      this.#hasReturned ||= status.answers
      const measured = this.#measured.get(status.endpoint)
      // Measurements from before an outage may belong to a process that has since exited.
      if (measured) measured.last = undefined
    }
  }

  /** True if a node has returned or joined. Also true after an election, if this user can see the leader only in the metrics. */
  get isOutdated(): boolean {
    const listed = this.#members.map(({ memberId }) => memberId)
    const isNew = (status: MemberStatus) =>
      status.answers && status.memberId && !listed.includes(status.memberId)
    if (this.#hasReturned || (listed.length > 0 && this.#statuses.some(isNew))) return true
    return this.#isToldLittle && this.#term > this.#measuredTerm
  }

  /** Fetches the member list, and the metrics of each responding node. */
  async askMore(): Promise<void> {
    const { care } = this.#connection
    this.#measuredTerm = this.#term
    this.#hasReturned = false
    const members = care.members().then(
      known => {
        this.#members = known
      },
      () => {},
    )
    const alarms =
      this.#isToldLittle &&
      care.alarms().then(
        raised => {
          this.#alarms = raised
        },
        () => {},
      )
    const measured = this.#statuses.map(async ({ answers, endpoint }) => {
      if (!answers) return
      const { keeper } = this.#measured.get(endpoint) ?? { keeper: new PaceKeeper() }
      const text = await care.metrics(endpoint).catch(() => undefined)
      const read = text === undefined ? undefined : readMeasurements(text)
      const last = read && { pace: keeper.add(performance.now(), read), details: read.details }
      this.#measured.set(endpoint, { keeper, last })
    })
    await Promise.all([members, alarms, ...measured])
  }

  get all(): MonitoredNode[] {
    const computers = this.#naming.computers?.()
    const asked = this.#statuses
      .filter(({ endpoint }) => !this.#hasLeft(endpoint))
      .map(status => {
        const { endpoint } = status
        const member = this.#memberAt(endpoint)
        return {
          endpoint,
          name: computers?.[endpoint] ?? (member?.name || this.#naming.nameOf(endpoint)),
          computer: computers?.[endpoint] ?? (member && computerOf(member)),
          memberId: member?.memberId ?? this.#ids.get(endpoint),
          votes: !((status.answers && status.learner) ?? member?.learner),
          status: this.#completed(status),
          since: this.#since.get(endpoint)?.at ?? 0,
          pace: status.answers ? this.#measured.get(endpoint)?.last?.pace : undefined,
        }
      })
    const known = new Set(asked.map(({ memberId }) => memberId))
    const others = this.#members
      // A member without a name was added but has never run.
      .filter(({ memberId, name }) => !known.has(memberId) && name !== '')
      .map(member => ({
        endpoint: undefined,
        name: member.name,
        computer: computerOf(member),
        memberId: member.memberId,
        votes: !member.learner,
        status: undefined,
        since: 0,
        pace: undefined,
      }))
    return [...asked, ...(computers ? [] : others)]
      .map((node, _, all) => ({ ...node, findings: this.#findings.of(node, performance.now(), all) }))
      .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
  }

  /** If this user is not allowed to read the full status, fills in the details from the node's public metrics. */
  #completed(status: MemberStatus): MemberStatus {
    if (!status.answers || !lacksDetails(status)) return status
    const own = ({ memberId }: { memberId: string }) => memberId === status.memberId || memberId === '0'
    return {
      ...status,
      ...this.#measured.get(status.endpoint)?.last?.details,
      ...(this.#alarms && { alarms: this.#alarms.filter(own).map(({ alarm }) => alarm) }),
    }
  }

  get #isToldLittle(): boolean {
    return this.#statuses.some(lacksDetails)
  }

  get #term(): number {
    return Math.max(0, ...this.#statuses.map(status => (status.answers && status.raftTerm) || 0))
  }

  /** A node's last status may date from before the node was removed. */
  #hasLeft(endpoint: string): boolean {
    return (
      this.#members.length > 0 && !this.#memberAt(endpoint) && !this.#connection.endpoints.includes(endpoint)
    )
  }

  #memberAt(endpoint: string): EtcdMember | undefined {
    const id = this.#ids.get(endpoint)
    // After a restore, the nodes may already have new ids that the cached member list does not contain.
    return (
      this.#members.find(member => member.memberId === id) ??
      this.#members.find(member => member.clientUrls.includes(endpoint))
    )
  }
}

/** The member responds, but denies this user access to its status. */
const lacksDetails = (status: MemberStatus): boolean => status.answers && status.version === undefined

const computerOf = ({ peerUrls: [url] }: EtcdMember): string | undefined =>
  url === undefined ? undefined : new URL(url).hostname
