import type { TerminalClient } from '#shared/contract/index'

export type OrderTender = Parameters<TerminalClient['orders']['collect']>[0]['payments'][number]

/** The props that an order's page passes to the counter's payment panel. */
export interface PayPanelProps {
  /** Identifies the payment, so that its parts can be restored after a reload. */
  about: string
  totalMinor: number
  currency: string
  isBusy: boolean
  /** The total is not known yet. */
  isOff?: boolean
  /** @returns whether the money was taken */
  onPay(tenders: OrderTender[], changeMinor: number): Promise<boolean>
}
