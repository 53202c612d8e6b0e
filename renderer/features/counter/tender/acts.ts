import { currentBill, devicePayments, payments, useTill } from '../../../till/page-till'
import { useDesk } from '../desk'
import { exchangeByCard, exchangeNow, settleExchange } from '../exchange'
import { checkTerms } from '../prices/terms-met'
import { sellingNow } from '../use-selling'
import { type Part, tendersOf } from './split'
import { type Panel, showPanel, useTender } from './tender-store'

/* The cashier's payment actions, by key or pointer. Each reads the current stores. */

/** Whether the basket can be paid now. If a price needs more tickets, a notice says so. */
function canTender(): boolean {
  return (
    sellingNow().is === 'possible' &&
    useTill.getState().sale.step === 'open' &&
    currentBill().itemCount > 0 &&
    checkTerms()
  )
}

/** Pays the total by card: stores the order as waiting, then asks the device. Retries after a declined card. */
export function payByCard(): void {
  const { sale } = useTill.getState()
  if (sale.step === 'device' && sale.is === 'declined') {
    devicePayments.askAgain()
    return
  }
  if (!canTender()) return
  if (exchangeNow()) {
    exchangeByCard()
    return
  }
  useDesk.setState({ typed: '' })
  const { totalMinor } = currentBill()
  // A total of zero needs no card device.
  const tender =
    totalMinor === 0
      ? ({ method: 'cash', amountMinor: 0, tenderedMinor: 0 } as const)
      : ({ method: 'card', amountMinor: totalMinor } as const)
  void payments.take({ way: 'card', tenders: [tender] })
}

/** Opens the form of a way to pay, or closes it when it is open. */
export function togglePanel(panel: Panel): void {
  const isOpen = useTender.getState().panel === panel
  if (!isOpen && !canTender()) return
  useDesk.setState({ typed: '' })
  showPanel(isOpen ? 'notes' : panel)
}

/** Sells with the parts of a split payment. */
export function payParts(parts: readonly Part[]): void {
  if (!canTender()) return
  if (exchangeNow()) {
    settleExchange({ payments: tendersOf(parts) })
    return
  }
  const only = parts.length === 1 ? parts[0]?.method : undefined
  void payments.take({ way: only ?? 'split', tenders: tendersOf(parts) })
}

export function reserve(
  until: string,
  customerName: string | undefined,
  customerPhone: string | undefined,
): void {
  if (canTender()) void payments.take({ way: 'reserve', until, customerName, customerPhone })
}

export function issueInvoice(
  to: Extract<Parameters<typeof payments.take>[0], { way: 'invoice' }>['to'],
  dueAt: string,
): void {
  if (canTender()) void payments.take({ way: 'invoice', to, dueAt })
}
