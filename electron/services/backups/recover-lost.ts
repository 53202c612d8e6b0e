import { newId } from '#shared/base/ids'
import { isRefusal } from '#shared/contract/refusals'
import type { Log } from '../../logging/log'
import { eraIn, type Replica, settingOf } from '../../replica'
import type { LostSales } from './lost-sales'

/**
 * Recovers this terminal's lost sales automatically, after a rescue or a replay of the journals. A sale whose places somebody else
 * has by now stays on the list.
 */
export function recoverLost({
  replica,
  terminalId,
  bringBack,
  log,
}: {
  replica: Replica
  terminalId: string
  bringBack: LostSales['bringBack']
  log: Log
}): () => void {
  const tried = new Set<string>()
  let turn = Promise.resolve()
  const recover = async (lostId: string) => {
    try {
      await bringBack({ username: terminalId }, { operationId: newId(), terminalId, lostId })
    } catch (error) {
      // If there was no answer, retry at the next change.
      if (!isRefusal(error)) tried.delete(lostId)
      log.warn(
        { 'event.action': 'lost-sale-kept', err: error },
        'a lost sale could not be recovered by itself',
      )
    }
  }
  const look = () => {
    const restored = settingOf(replica.state, 'restored')
    if (!restored?.recovers && !eraIn(replica.state)?.outcome) return
    for (const { lostId, order, action, ...lost } of replica.state.lostSales.values()) {
      const isOpen = order && !action && !lost.settled
      if (lost.terminalId !== terminalId || !isOpen || tried.has(lostId)) continue
      tried.add(lostId)
      turn = turn.then(() => recover(lostId))
    }
  }
  look()
  return replica.onChange(({ anew, welcome, lostSales }) => {
    if (anew || welcome || lostSales) look()
  })
}
