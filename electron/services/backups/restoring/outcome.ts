import type { Review } from '#shared/backups/lost-order'
import type { RestoreProgress } from '#shared/backups/restoring'
import { lostSalesIn, missingSalesIn, restoreEpochIn, settingOf } from '../../../data/replica'
import type { Uses } from '../../../terminal/uses'

/**
 * The status of a restore once its backup is in place. The restore is complete when this till has scanned both journals
 * and tried to recover each lost sale.
 */
export function outcomeOf(
  { replica, terminalId }: Uses<'replica' | 'terminalId'>,
  restoreId: string,
  review: Review | undefined,
): RestoreProgress {
  const { state, epoch } = replica
  const restored = settingOf(state, 'restored')
  const restoreEpoch = restoreEpochIn(state)
  const { sales, conflicts, tills } = missingSalesIn(replica)
  const tried = new Set(review?.orders.map(({ orderId }) => orderId))
  if (
    restored?.restoreId !== restoreId ||
    restoreEpoch?.round ||
    state.terminals.get(terminalId)?.comparedWith !== epoch ||
    sales.some(({ orderId }) => !tried.has(orderId))
  )
    return { is: 'running', step: 'returning' }
  const recovered = lostSalesIn(state).filter(
    ({ settled }) => settled?.broughtBack && settled.at >= restored.at,
  )
  const outbox = settingOf(state, 'outbox')
  return {
    is: 'done',
    cameBack: (restoreEpoch?.outcome?.changes ?? 0) + recovered.length,
    toDecide: new Set(sales.map(({ orderId }) => orderId)).size + conflicts.length,
    // Terminals hosted by this till report shortly after the till itself.
    awaited: tills.filter(till => till.terminalId !== terminalId).map(({ name }) => name),
    uncertainMail: outbox?.clusterId === epoch ? outbox?.uncertain : undefined,
  }
}
