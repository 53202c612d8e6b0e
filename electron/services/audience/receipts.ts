import type { ReceiptWay } from '#shared/audience/contract'
import { Refusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import type { Order } from '#shared/orders/order'
import { hasReceiptPrinter } from '#shared/paper/till-printers'
import { found } from '../../terminal/edit-record'
import { addressOfOrder } from '../mail'
import type { KioskDependencies } from './parts'
import { mail, sendsMail } from './purchases'
import { slowed } from './slowed'
import type { Visit } from './visit'

/** Whoever pays may have found the slip, so they cannot redirect the emails of an order that already has an owner. */
export async function receiptWaysOf(parts: KioskDependencies, order: Order): Promise<ReceiptWay[]> {
  const ways: ReceiptWay[] = hasReceiptPrinter(parts.replica.state.terminals.get(parts.terminalId))
    ? ['paper']
    : []
  if (!sendsMail(parts)) return ways
  if (await addressOfOrder(parts, order)) return [...ways, 'known-address']
  return order.buyer ? ways : [...ways, 'typed-address']
}

/** The receipt for the order that a customer has just paid in the foyer. */
export function createReceipts(parts: KioskDependencies, visit: Visit) {
  const paid = () => found(visit.paid, 'order', '')
  return {
    printReceipt: () =>
      visit.inTurn('print receipt', async () => ({
        isPrinted: await parts.paper.handOverReceipt(paid().order),
      })),

    mailReceipt: ({ email }: Input<'audience', 'mailReceipt'>) =>
      visit.inTurn(`mail receipt ${email}`, async () => {
        const { order, receiptWays } = paid()
        if (email && !receiptWays.includes('typed-address')) throw new Refusal('NO_MAIL_ADDRESS', {})
        const how = { of: 'mail', counts: 'all', about: order.number } as const
        await slowed(parts, visit, how, () => mail(parts, order, `receipt ${email}`, email))
      }),
  }
}
