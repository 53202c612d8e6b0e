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
  /** What to call a node whose own name was never heard. */
  nameOf(endpoint: string): string
  /** Where each computer runs one node behind a forwarded port: the computers' names, by endpoint. Only voters are listed then. */
  computers?(): Record<string, string> | undefined
}

/** Combines each node's own reports with the cluster's member list. */
export class NodeBook {
  #connection: HealthConnection
  #naming: Naming
  #members: readonly EtcdMember[] = []
  #statuses: readonly MemberStatus[] = []
  /** The alarms, for a user who may not read them from a status. Undefined until a node has listed them. */
  #alarms: Awaited<ReturnType<HealthConnection['care']['alarms']>> | undefined
  #measured = new Map<string, NodeMeasurement>()
  #measuredTerm = 0
  /** A node has begun to answer since the last measurements. It may have started with another quota. */
  #hasReturned = false
  #findings = new LastingFindings()
  /** The member id last seen at each endpoint, so that a dead node keeps its name. */
  #ids = new Map<string, string>()
  #since = new Map<string, { answers: boolean; at: number }>()

  constructor(connection: HealthConnection, naming: Naming) {
    this.#connection = connection
    this.#naming = naming
  }

  /** Asks each node how it is. */
  async askStatus(): Promise<void> {
    this.#statuses = await this.#connection.members()
    for (const status of this.#statuses) {
      if (status.answers && status.memberId) this.#ids.set(status.endpoint, status.memberId)
      if (this.#since.get(status.endpoint)?.answers === status.answers) continue
      this.#since.set(status.endpoint, { answers: status.answers, at: Date.now() })
      this.#hasReturned ||= status.answers
      const measured = this.#measured.get(status.endpoint)
      // What was measured before a silence may be of a process that has ended.
      if (measured) measured.last = undefined
    }
  }

  /** A node is back or new, or there was an election and only the metrics show this user who leads. */
  get isOutdated(): boolean {
    const listed = this.#members.map(({ memberId }) => memberId)
    const isNew = (status: MemberStatus) =>
      status.answers && status.memberId && !listed.includes(status.memberId)
    if (this.#hasReturned || (listed.length > 0 && this.#statuses.some(isNew))) return true
    return this.#isToldLittle && this.#term > this.#measuredTerm
  }

  /** Asks the cluster who belongs to it, and each node that answers for its measurements. */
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

  /** Completes a status that this user may not read in full from the node's public metrics. */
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

  /** A node's last status may be older than its removal. */
  #hasLeft(endpoint: string): boolean {
    return (
      this.#members.length > 0 && !this.#memberAt(endpoint) && !this.#connection.endpoints.includes(endpoint)
    )
  }

  #memberAt(endpoint: string): EtcdMember | undefined {
    const id = this.#ids.get(endpoint)
    // After a restore, the nodes have new ids before the list of members is read again.
    return (
      this.#members.find(member => member.memberId === id) ??
      this.#members.find(member => member.clientUrls.includes(endpoint))
    )
  }
}

/** The member answers, but refuses this user its status. */
const lacksDetails = (status: MemberStatus): boolean => status.answers && status.version === undefined

const computerOf = ({ peerUrls: [url] }: EtcdMember): string | undefined =>
  url === undefined ? undefined : new URL(url).hostname
