import { setTimeout as pause } from 'node:timers/promises'
import { type ClusterCare, ClusterFailure, type EtcdMember } from './model'

/** etcd only changes its membership once all members have been connected for five seconds (`HealthInterval`). */
const settledMs = 30_000
const againMs = 250

/**
 * Adds a member to the running cluster. The member copies the data as a learner, so it cannot endanger the quorum. It is
 * promoted as soon as it has caught up.
 * @param start called to start the member once it has been added to the cluster
 * @param withinMs the time limit for catching up, unless `signal` aborts first
 * @throws ClusterFailure, for example if a member already has that address; the cluster is left unchanged
 */
export async function admitMember(
  care: ClusterCare,
  peerUrl: string,
  { start, withinMs, signal }: { start(): Promise<void> | void; withinMs: number; signal?: AbortSignal },
): Promise<void> {
  const memberId = await settled(
    care,
    () => care.addLearner(peerUrl),
    members => members.find(({ learner, peerUrls }) => learner && peerUrls.includes(peerUrl))?.memberId,
  )
  try {
    await start()
    await promoted(care, memberId, withinMs, signal)
  } catch (error) {
    // Report the original error, even if the cleanup fails too.
    await removed(care, memberId).catch(() => {})
    throw error
  }
}

/**
 * Removes a member from the running cluster. A leader transfers its leadership first.
 * @throws ClusterFailure if too few members would remain, or too few respond
 */
export async function dismissMember(care: ClusterCare, member: EtcdMember): Promise<void> {
  const heir = (await care.members()).find(each => each.memberId !== member.memberId && !each.learner)
  // Ignore a failure: the member may not be the leader, or the successor may be dead. The remaining members can elect a
  // leader.
  if (heir) await care.moveLeader(heir.memberId).catch(() => {})
  await removed(care, member.memberId)
}

/** Removes learners left by an interrupted attempt, because etcd allows only one learner at a time. */
export async function removeLearners(care: ClusterCare): Promise<void> {
  const members = await care.members({ agreed: true })
  for (const { memberId } of members.filter(({ learner }) => learner)) await care.remove(memberId)
}

const removed = (care: ClusterCare, memberId: string) =>
  settled(
    care,
    () => care.remove(memberId).then(() => true),
    members => !members.some(member => member.memberId === memberId) || undefined,
  )

async function promoted(
  care: ClusterCare,
  memberId: string,
  withinMs: number,
  signal: AbortSignal | undefined,
): Promise<void> {
  const giveUpAt = performance.now() + withinMs
  for (;;) {
    signal?.throwIfAborted()
    try {
      return await care.promote(memberId)
    } catch (error) {
      // etcd refuses the promotion while the learner is behind.
      if (!(error instanceof ClusterFailure) || performance.now() > giveUpAt) throw error
      const members = await care.members().catch(() => [])
      if (members.some(member => member.memberId === memberId && !member.learner)) return
      await pause(againMs)
    }
  }
}

/** Applies a membership change exactly once. If a response is lost, it checks the member list before retrying. */
async function settled<T>(
  care: ClusterCare,
  change: () => Promise<T>,
  outcome: (members: readonly EtcdMember[]) => T | undefined,
): Promise<T> {
  const giveUpAt = performance.now() + settledMs
  let isOpen = false
  for (;;) {
    try {
      return await change()
    } catch (error) {
      if (!(error instanceof ClusterFailure)) throw error
      isOpen ||= error.kind === 'outcome-unknown'
      // Check the member list only after a lost response. Otherwise a match cannot be the result of our change.
      const members = isOpen ? await care.members().catch(() => undefined) : undefined
      const done = members && outcome(members)
      if (done !== undefined) return done
      // After a lost response, a rejection may mean that the change was applied, but that a lagging member sent a stale
      // list.
      if ((error.kind === 'refused' && !isOpen) || performance.now() > giveUpAt) throw error
      await pause(againMs)
    }
  }
}
