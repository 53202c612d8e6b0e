import type { Topology } from '#shared/computers/topology'
import type { InvitationsState } from '#shared/tills/invitations-contract'

/** The state that a node agent sends to its followers on every change. */
export interface AgentUpdate {
  version: string
  house: Topology
  /** The voters' nodes on this computer's loopback, the leader's first. */
  endpoints: string[]
  /** The computers' names, by their endpoints. */
  names: Record<string, string>
  /** This computer's node, while it has all the data. */
  ownEndpoint?: string | undefined
  inviting: Pick<InvitationsState, 'invitation' | 'ended'>
}
