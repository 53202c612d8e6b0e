import { cardDeviceOf } from '#shared/cards/card-device'
import type { CardOutcome } from '#shared/cards/card-terminal'
import { Refusal } from '#shared/contract/refusals'
import type { Order, Payment } from '#shared/orders/order'
import { hasTicketPrinter } from '#shared/paper/till-printers'
import type { Uses } from '../../terminal/uses'
import type { KioskDependencies } from './parts'
import type { Origin, Visit } from './visit'

/**
 * The till's devices that a page can use. A page on the network cannot use any. A real card terminal takes payments only
 * if there is also a printer. A simulated terminal takes no money, so printing can be left to the counter.
 */
export function devicesAt({ replica, terminalId }: Uses<'replica' | 'terminalId'>, { at }: Origin) {
  const till = at === 'foyer' ? replica.state.terminals.get(terminalId) : undefined
  const prints = hasTicketPrinter(till)
  const kind = cardDeviceOf(till)
  // Nobody at a kiosk could present a card to a simulated reader.
  const device = kind !== 'reader' ? kind : till?.stripeReader?.isSimulated ? 'simulated' : 'driven'
  return { prints, pays: device === 'simulated' || (device === 'driven' && prints) ? device : undefined }
}

/** Queries the printer directly. @throws Refusal `WINDOW_CANNOT` */
export async function requirePaper({ paper }: KioskDependencies): Promise<void> {
  if ((await paper.look()).state !== 'ready') throw new Refusal('WINDOW_CANNOT', { why: 'no-paper' })
}

/** Takes a payment on the card terminal, and shows the customer its progress. */
export async function charge(
  parts: KioskDependencies,
  visit: Visit,
  { orderId, currency }: Order,
  { paymentId, amountMinor }: Payment,
): Promise<CardOutcome> {
  const { cardTerminal } = parts
  if (amountMinor === 0) return { is: 'done' }
  if (devicesAt(parts, visit.origin).pays === 'simulated') return { is: 'done', reference: 'SIMULATED' }
  const paying = { paymentId, amountMinor, currency }
  const over = new AbortController()
  const follow = async () => {
    for await (const { value } of cardTerminal.desk.follow(undefined, over.signal))
      if (value.running?.taskId === paymentId && !over.signal.aborted)
        visit.set({ paying: { ...paying, status: value.running.status } })
  }
  visit.set({ paying: { ...paying, status: 'connecting' } })
  void follow()
  try {
    if (visit.closed.aborted) return { is: 'not-done', why: 'aborted' }
    return await cardTerminal.charge({ orderId, paymentId })
  } finally {
    over.abort()
    visit.set({ paying: undefined })
  }
}
