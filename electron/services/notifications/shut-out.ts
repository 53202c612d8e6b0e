import type { Topology } from '#shared/computers/topology'
import type { Uses } from '../../terminal/uses'

export interface RevocationSource extends Uses<'replica'> {
  shutOut?(): Topology['shutOut']
}

/** Nobody waits for a till whose computer was replaced, or whose ticket keys were revoked. */
export function isShutOut({ replica, shutOut }: RevocationSource, terminalId: string) {
  const { hostedBy = terminalId, ticketKeys } = replica.state.terminals.get(terminalId) ?? {}
  return shutOut?.()?.some(({ till }) => till === hostedBy) || ticketKeys?.every(({ revokedAt }) => revokedAt)
}
