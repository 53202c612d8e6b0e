import type { Topology } from '#shared/computers/topology'
import type { Uses } from '../../terminal/uses'

export interface RevocationSource extends Uses<'replica'> {
  shutOut?(): Topology['shutOut']
}

/** A till is not expected back if its computer was replaced or its ticket keys were revoked. */
export function isShutOut({ replica, shutOut }: RevocationSource, terminalId: string) {
  const { hostedBy = terminalId, ticketKeys } = replica.state.terminals.get(terminalId) ?? {}
  return shutOut?.()?.some(({ till }) => till === hostedBy) || ticketKeys?.every(({ revokedAt }) => revokedAt)
}
