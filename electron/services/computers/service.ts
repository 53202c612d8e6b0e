import { newId } from '#shared/base/ids'
import type { VenueComputer } from '#shared/computers/topology'
import type { AuditAction } from '#shared/contract/actions'
import type { Service } from '#shared/contract/service'
import { keptIn } from '../../cluster/data-folder'
import { untilAnswered } from '../../cluster/etcd/until-answered'
import { refused, requireNodeAgent } from '../../cluster/node-agent'
import { keyspace } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import { retireTill } from '../../terminal/absent-tills'
import type { Terminal } from '../../terminal/capability'
import { takeTurn } from '../../terminal/cluster-turn'
import type { Home } from '../../terminal/home'
import { recordLater } from '../../terminal/record-later'
import { statesOf } from '../../terminal/states'
import { type ClusterPanel, longestPause } from '../cluster'
import { revokeTicketKey } from '../codes'
import { addressNear, type InvitationService } from '../tills'

const drillsWithinMs = 60_000
/** A revocation needs no quorum. Without one, the `revoked-tills` job retires the till later. */
const leftToJob = () => {}

/** Passes an admin's decisions on to the node agent, and records them in the audit trail. */
export function createComputers(
  terminal: Terminal & { invitations: InvitationService; cluster: ClusterPanel },
  home: Home,
): Service<'computers', 'setVotes' | 'setKeepsData' | 'replace' | 'reportStolen' | 'drill'> {
  const { connection, replica, terminalId, invitations, clock, signal } = terminal
  const nodeAgent = () => requireNodeAgent(home.nodeAgent)
  const { waitingRecords } = keptIn(terminal.ownDir)
  const record = ({ username }: { username: string }, done: AuditAction) =>
    recordLater(
      { ...terminal, waitingRecords },
      { actor: username, subject: keyspace.terminal.key(terminalId), ...done },
    )

  function known(id: string): VenueComputer {
    const computer = nodeAgent()
      .state()
      .house.computers.find(one => one.id === id)
    if (!computer) throw refused('unknown')
    return computer
  }

  async function untilServing(id: string, wanted: boolean): Promise<void> {
    for await (const _ of statesOf(nodeAgent(), AbortSignal.timeout(drillsWithinMs)))
      if (['leads', 'follows'].includes(known(id).node ?? '') === wanted) return
    throw refused('silent', known(id).name)
  }

  return {
    async setVotes(by, request) {
      await nodeAgent().ask('setVotes', request)
      record(by, { action: 'votes-chosen', detail: { votes: request.votes } })
    },

    async setKeepsData(by, { id, keepsData }) {
      await nodeAgent().ask('setKeepsData', { id, keepsData })
      record(by, { action: 'computer-changed', detail: { name: known(id).name, keepsData } })
    },

    async replace(by, { id }) {
      const { name, till, keepsData, address } = known(id)
      await nodeAgent().ask('strike', { id, isStolen: false })
      record(by, { action: 'computer-replaced', detail: { name } })
      await invitations.invite(by, { address: addressNear(address), keepsData })
      await retireTill(terminal, by, till).catch(leftToJob)
    },

    async reportStolen(by, { id }) {
      const { name, till } = known(id)
      await nodeAgent().ask('strike', { id, isStolen: true })
      record(by, { action: 'computer-stolen', detail: { name } })
      for (const { terminalId, hostedBy = terminalId, ticketKeys = [] } of [
        ...replica.state.terminals.values(),
      ])
        for (const { publicKey } of hostedBy === till ? ticketKeys : []) {
          const step = { operationId: newId(), terminalId, publicKey, reason: 'stolen' }
          // The stolen computer may have been the leader.
          await untilAnswered(() => revokeTicketKey(terminal, by, step), { signal })
        }
      await retireTill(terminal, by, till).catch(leftToJob)
    },

    async drill(by, { id }) {
      const endTurn = await takeTurn(terminal, {
        terminalId,
        username: by.username,
        task: 'drill',
        since: instantOf(clock),
      })
      const over = new AbortController()
      const measured = longestPause(connection, over.signal, ms => terminal.cluster.history.noteWrite(ms))
      try {
        await nodeAgent().ask('drill', id)
        await untilServing(id, false)
        await untilServing(id, true)
      } finally {
        over.abort()
        await endTurn()
      }
      const pauseMs = Math.round(await measured)
      record(by, {
        action: 'cluster-drill',
        detail: { task: 'drill', node: known(id).name, outcome: 'done', pauseMs },
      })
      return { pauseMs }
    },
  }
}
