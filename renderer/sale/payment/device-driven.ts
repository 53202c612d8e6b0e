import { create } from 'zustand'
import type { CardOutcome, NotDone } from '#shared/cards/card-terminal'
import type { TerminalClient } from '#shared/contract/index'
import { isRefusal } from '#shared/contract/refusals'
import { Disconnected } from '../../transport/failures'
import type { AskedCard, DeviceResult } from './card-device'

const retryMs = 1_000

/** The till is restarting or the page is disconnected. The card terminal may still be processing the payment. */
const isAway = (failure: unknown) =>
  failure instanceof Disconnected || isRefusal(failure, 'STARTING') || isRefusal(failure, 'NOT_SIGNED_IN')

/** A card terminal that the till's core controls. A lost call is never resent; the page queries its outcome instead. */
export function createDrivenDevice(
  cardTerminal: Pick<TerminalClient['cardTerminal'], 'charge' | 'outcome'>,
  wait: (ms: number) => Promise<void>,
) {
  /** Why the last card was not charged, if the terminal gave a reason. With `isByHand`, the next attempt bypasses it. */
  const useRefused = create<{ paymentId?: string; outcome?: NotDone; isByHand?: boolean }>(() => ({}))

  async function wordOf({ paymentId }: AskedCard, signal: AbortSignal, first: () => Promise<CardOutcome>) {
    useRefused.setState({}, true)
    for (let ask = first; !signal.aborted; ask = () => cardTerminal.outcome({ taskId: paymentId })) {
      try {
        return said(paymentId, await ask())
      } catch (failure) {
        if (!isAway(failure)) break
        await wait(retryMs)
      }
    }
    return said(paymentId, { is: 'unknown' })
  }

  function said(paymentId: string, outcome: CardOutcome): DeviceResult {
    if (outcome.is === 'unknown') return { says: 'nothing' }
    if (outcome.is === 'not-done') {
      useRefused.setState({ paymentId, outcome })
      return { says: 'declined' }
    }
    const { reference, cardLastFour } = outcome
    return { says: 'charged', ...(reference && { reference }), ...(cardLastFour && { cardLastFour }) }
  }

  return {
    useRefused,
    /** @param once if true, a charge that was already attempted is not retried */
    charge: ({ orderId, paymentId }: AskedCard, signal: AbortSignal, once = false) =>
      wordOf({ orderId, paymentId }, signal, () => cardTerminal.charge({ orderId, paymentId, once })),
    findOut: (card: AskedCard, signal: AbortSignal) =>
      wordOf(card, signal, () => cardTerminal.outcome({ taskId: card.paymentId })),
  }
}
