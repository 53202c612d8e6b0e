import type { Topology } from '#shared/computers/topology'
import type { InvitationsState } from '#shared/tills/invitations-contract'

/** What a node agent tells the processes that follow it, at each change. */
export interface AgentUpdate {
  version: string
  house: Topology
  /** The voters' nodes on this computer's loopback, the leader's first. */
  endpoints: string[]
  /** The computers' names, by their endpoints. */
  names: Record<string, string>
  /** This computer's node, while it has everything. */
  ownEndpoint?: string | undefined
  inviting: Pick<InvitationsState, 'invitation' | 'ended'>
}
