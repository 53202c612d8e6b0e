import type { Package } from '#shared/seasons/package'
import { keyspace } from '../../data/keyspace'
import { keptOf, type ReplicaState } from '../../data/replica'
import { found } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'
import type { SellingService } from '../selling'

export interface SeasonDependencies
  extends Uses<'connection' | 'replica' | 'auditLog' | 'clock' | 'terminalId' | 'log'> {
  selling: SellingService
}

export const packagesIn = (state: ReplicaState): Package[] => [...keptOf(state, keyspace.package).values()]

/** @throws Refusal `NOT_FOUND` */
export const packageOf = (state: ReplicaState, packageId: string): Package =>
  found(
    packagesIn(state).find(pack => pack.packageId === packageId),
    'package',
    packageId,
  )
