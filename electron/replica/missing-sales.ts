import type { LostSale, MissingSales } from '#shared/backups/lost-sale'
import type { ReplicaState } from './state'

/** The lost sales that a customer may ask about, settled or not, newest first. */
export function lostSalesIn({ lostSales }: Pick<ReplicaState, 'lostSales'>): LostSale[] {
  return [...lostSales.values()]
    .filter(({ action, tickets, totalMinor }) => action !== undefined || tickets > 0 || totalMinor > 0)
    .map(({ order: _order, keepsPlaces: _kept, ...lost }) => lost)
    .sort((a, b) => (a.at < b.at ? 1 : -1))
}

/**
 * The unsettled lost sales, and the terminals that may have lost more: those that last compared their journals with
 * another cluster, or before this cluster lost data.
 */
export function missingSalesIn({ state, epoch }: { state: ReplicaState; epoch: string }): MissingSales {
  const tills = [...state.terminals.values()].filter(({ comparedWith = epoch }) => comparedWith !== epoch)
  return {
    sales: lostSalesIn(state).filter(({ settled }) => !settled),
    tills: tills.map(({ terminalId, name }) => ({ terminalId, name })),
  }
}
