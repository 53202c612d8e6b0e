import { type ComponentType, createContext } from 'react'
import type { PayPanelProps } from '../../../till/payment/pay-panel'

/** What an order's page borrows from the counter, so that both take money in one way. */
export interface FromCounter {
  /** Asks for the shift that a step lacks. */
  ShiftForm: ComponentType
  PayPanel: ComponentType<PayPanelProps>
  /** Whether parts were entered for this payment. */
  hasParts(about: string): boolean
}

export const CounterParts = createContext<FromCounter>({
  ShiftForm: () => null,
  PayPanel: () => null,
  hasParts: () => false,
})
