import { awaitedTills } from '#shared/backups/awaited'
import { givenUpAmong } from '#shared/backups/given-up'
import type { LostSale, MissingSales } from '#shared/backups/lost-sale'
import type { Conflict } from '#shared/backups/recovery'
import { keyspace, type RestoreEpoch, restoreEpochKey } from '../keyspace'
import { isShown, locksIn } from './locks'
import { keptOf, type ReplicaState } from './state'
import { settingOf } from './venue-settings'

/** Undefined below format version 5, because tills then keep no change journal. */
export const restoreEpochIn = (state: ReplicaState): RestoreEpoch | undefined =>
  keptOf(state, keyspace.era).get(restoreEpochKey)

/** The changes that could not be recovered after a restore, settled or not, newest first. */
export const conflictsIn = (state: ReplicaState): Conflict[] =>
  [...keptOf(state, keyspace.conflict).values()]
    .map(({ step: _step, ...conflict }) => conflict)
    .sort((a, b) => (a.at < b.at ? 1 : -1))

/** The lost sales that a customer may ask about, settled or not, newest first. */
export function lostSalesIn({ lostSales }: Pick<ReplicaState, 'lostSales'>): LostSale[] {
  return [...lostSales.values()]
    .filter(isShown)
    .map(({ order: _order, keepsPlaces: _kept, unposted: _unposted, ...lost }) => lost)
    .sort((a, b) => (a.at < b.at ? 1 : -1))
}

/**
 * The unsettled lost sales, and the terminals that might have more. A terminal is included if it last compared its
 * journal with another cluster, or with this cluster before it lost data.
 */
export function missingSalesIn({ state, epoch }: { state: ReplicaState; epoch: string }): MissingSales {
  const lost = lostSalesIn(state)
  const givenUp = givenUpAmong(lost)
  const all = [...state.terminals.values()]
  const tills = awaitedTills(all, epoch)
  const toReenter = all
    .filter(({ isReentryDue, comparedWith }) => isReentryDue && comparedWith === undefined)
    .map(({ terminalId, name }) => ({ terminalId, name }))
  return {
    sales: lost.filter(({ settled }) => !settled),
    ...(givenUp.length > 0 && { givenUp }),
    conflicts: conflictsIn(state)
      .filter(({ settled }) => !settled)
      .map(({ money: _forAdmins, ...told }) => told),
    locks: [...locksIn(state).values()],
    tills,
    ...(toReenter.length > 0 && { toReenter }),
    ...(tills.length + toReenter.length > 0 && { restoredAt: settingOf(state, 'restored')?.at }),
  }
}
