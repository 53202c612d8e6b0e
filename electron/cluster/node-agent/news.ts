import type { Topology } from '#shared/computers/topology'
import type { InvitationsState } from '#shared/tills/invitations-contract'

/** The state that a node agent sends to its followers on every change. */
export interface AgentUpdate {
  version: string
  house: Topology
  /** The loopback endpoints of the voting nodes, leader first. */
  endpoints: string[]
  /** The computers' names, keyed by endpoint. */
  names: Record<string, string>
  /** The endpoint of this computer's node. Set only while the node has all the data. */
  ownEndpoint?: string | undefined
  inviting: Pick<InvitationsState, 'invitation' | 'ended'>
}
