import type { TerminalClient } from '#shared/contract/index'

export type OrderTender = Parameters<TerminalClient['orders']['collect']>[0]['payments'][number]

/** What an order's page tells the counter's payment panel. */
export interface PayPanelProps {
  /** Names the payment, so that its parts are found again after a reload. */
  about: string
  totalMinor: number
  currency: string
  isBusy: boolean
  /** The sum is not known yet. */
  isOff?: boolean
  /** @returns whether the money was taken */
  onPay(tenders: OrderTender[], changeMinor: number): Promise<boolean>
}
