import type { MemberStatus } from '../model'
import { classify } from './classify'
import type { GrpcCallOptions } from './client'
import type { Host } from './host'
import { limits } from './limits'

/** How long to cache a member's answer about this user's permissions, which may change. */
const askAgainMs = 60_000

const answers = new WeakMap<Host, { may: boolean; until: number }>()

/**
 * Whether this user is allowed to run maintenance and take backups on a member. Never rejects: if the member is
 * unreachable, returns the member's last answer, or true if it has never answered.
 *
 * The check requests the hash of a revision that will never exist. etcd denies the request to non-admins, and immediately
 * returns a "no such revision" error to an admin. The request reads and writes nothing, and needs no quorum.
 */
async function mayMaintainAt(host: Host, call: GrpcCallOptions): Promise<boolean> {
  const known = answers.get(host)
  if (known && performance.now() < known.until) return known.may
  const failure = await host.calls.hashKeysAt(Number.MAX_SAFE_INTEGER, call).then(
    () => undefined,
    (error: unknown) => classify(error, 'read').failure,
  )
  if (failure?.kind === 'unavailable') return known?.may ?? true
  const may = failure?.reason !== 'permission-denied'
  answers.set(host, { may, until: performance.now() + askAgainMs })
  return may
}

/** Formats a member id the way etcd's own tools do. */
export const hexadecimal = (id: string): string => BigInt(id).toString(16)

/** Members that deny this user access to their status, and when to retry each one. */
const closedUntil = new WeakMap<Host, number>()

/** A member's status. Never rejects: a member that does not answer gets a `problem`. */
export async function statusOf(
  host: Host,
  deadlineMs: number = limits.deadlineMs.status,
): Promise<MemberStatus> {
  const { endpoint } = host
  const { cluster, maintenance } = host.calls
  const asked = performance.now()
  const tellsStatus = asked > (closedUntil.get(host) ?? 0)
  // This call does not require a leader, so a member can still answer and report that it has no leader.
  const call = { interceptors: [], deadline: Date.now() + deadlineMs }
  // Newer versions of etcd return the status to every user, so a response does not prove that the user is an admin.
  const isAdmin = tellsStatus && mayMaintainAt(host, call)
  const answered = async () => {
    const roundTripMs = performance.now() - asked
    const mayMaintain = await isAdmin
    const hasUsers = !mayMaintain || host.credentials?.username !== undefined
    return { endpoint, answers: true, roundTripMs, mayMaintain, ...(hasUsers && { hasUsers }) } as const
  }
  try {
    const status = tellsStatus ? await maintenance.status(call) : undefined
    const { header } = status ?? (await cluster.memberList({}, call))
    const memberId = hexadecimal(header.member_id)
    return {
      ...(await answered()),
      memberId,
      raftTerm: Number(header.raft_term),
      ...(status && {
        version: status.version,
        leader: status.leader === header.member_id,
        learner: status.isLearner,
        raftIndex: Number(status.raftIndex),
        appliedIndex: Number(status.raftAppliedIndex),
        dbSizeBytes: Number(status.dbSize),
        dbInUseBytes: Number(status.dbSizeInUse),
        alarms: ownAlarms(status.errors, header.member_id),
      }),
    }
  } catch (error) {
    const { failure } = classify(error, 'read')
    if (failure.kind !== 'refused') return { endpoint, answers: false, problem: failure.message }
    // Even a refusal proves that the member is running.
    if (!tellsStatus) return answered()
    closedUntil.set(host, asked + askAgainMs)
    return statusOf(host, deadlineMs)
  }
}

export const statusesOf = async (hosts: readonly Host[], deadlineMs?: number): Promise<MemberStatus[]> =>
  withOneLeader(await Promise.all(hosts.map(host => statusOf(host, deadlineMs))))

/** A leader with a hung disk never finds out that it has been replaced, so only the leader with the highest term is kept. */
export function withOneLeader(statuses: readonly MemberStatus[]): MemberStatus[] {
  const termOf = (status: MemberStatus) => (status.answers && status.raftTerm) || 0
  const newest = Math.max(...statuses.map(termOf))
  return statuses.map(status =>
    status.answers && status.leader && termOf(status) < newest ? { ...status, leader: false } : status,
  )
}

/**
 * Each member lists the alarms of all members, such as `memberID:123 alarm:NOSPACE`. An alarm without an id applies to
 * every member. NOSPACE also applies to every member, even while the member that raised it is unreachable. etcd 3.7
 * separates the fields with one or two spaces, depending on the build.
 */
function ownAlarms(errors: readonly string[], memberId: string): string[] {
  const alarms = errors.flatMap(text => {
    const [, of = memberId, alarm] = /^(?:memberID:(\d+) +)?alarm:(\w+)/.exec(text) ?? []
    return alarm && (of === memberId || alarm === 'NOSPACE') ? alarm : []
  })
  return [...new Set(alarms)]
}
