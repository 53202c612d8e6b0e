import { isDeepStrictEqual } from 'node:util'
import type { Connection } from '../../etcd/model'
import type { NodeAgentDependencies } from '../parts'
import { nextStep } from '../rules/next-step'
import { memberOf, membersIn, merged, urlOf } from '../rules/roster'
import { nameIn } from '../rules/view'
import type { OwnNode } from './own-node'

/**
 * Changes the membership while this computer's node is the leader.
 * @returns a function that performs one step. It throws if etcd rejects the step, as it does for a few seconds after each
 * change.
 */
export function steering(
  { identity, memory, sight, log }: NodeAgentDependencies,
  node: OwnNode,
): () => Promise<void> {
  /** The leadership term in which the roster was last compared with etcd. An earlier leader may have died during a step. */
  let comparedIn: string | undefined

  async function publish(connection: Connection): Promise<void> {
    const { roll: roster } = memory.now
    const members = await connection.care.members({ agreed: true })
    // This write flushes the commit of the last change to disk. A removed node must not learn of its removal before then.
    await connection.confirm()
    const [status] = await connection.members()
    const isStillLeading =
      status?.answers && status.leader && status.memberId === memberOf(roster, identity.id)?.memberId
    const edition = isStillLeading && status.raftIndex
    if (!edition) throw new Error('The node does not lead any more.')
    const list = members.map(({ memberId, peerUrls, learner }) => {
      const computer = Object.keys(roster.computers).find(id => peerUrls.includes(urlOf(roster, id, 'peer')))
      if (!computer) throw new Error(`No known computer has the member at ${peerUrls}.`)
      const { since = edition } = membersIn(roster).find(known => known.memberId === memberId) ?? {}
      return { computer, memberId, votes: !learner, since }
    })
    if (isDeepStrictEqual(list, membersIn(roster))) return
    const generation = { ...roster.generation, members: { edition, list } }
    await memory.commit(now => ({ roll: merged(now.roll, { ...roster, generation }) }))
  }

  return async () => {
    const [connection, report] = [node.connection(), node.report()]
    if (!connection || report?.state !== 'leads') return
    const leadership = `${report.memberId} ${report.term}`
    if (comparedIn !== leadership) await publish(connection)
    comparedIn = leadership
    const seen = sight()
    const step = nextStep(seen, identity.id)
    if (!step || step.is === 'wait') return
    const { care } = connection
    const { memberId = '' } = memberOf(seen.roll, step.computer) ?? {}
    comparedIn = undefined
    if (step.is === 'add') await care.addLearner(urlOf(seen.roll, step.computer, 'peer'))
    else await { promote: care.promote, remove: care.remove, 'hand-over': care.moveLeader }[step.is](memberId)
    log.info(
      { 'event.action': `member-${step.is}` },
      `changed the members: ${step.is} ${nameIn(seen.roll, step.computer)}`,
    )
    if (step.is !== 'hand-over') await publish(connection)
  }
}
