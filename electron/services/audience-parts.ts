import type { Order } from '#shared/orders/order'
import type { CardTerminal } from './card-terminal'
import type { Customers } from './customers'
import type { Notifications } from './notifications'
import type { Orders } from './orders'
import type { Paper } from './paper'
import type { Unattended } from './unattended'
import type { Users } from './users'
import type { createSignInPauses } from './users/sign-in-pauses'
import type { TerminalParts } from './uses'

/** What the audience's window uses of its till. Whatever it sells, it sells at the unattended terminal. */
export interface AudienceParts extends TerminalParts {
  unattended(): Promise<Unattended>
  paper: Pick<Paper, 'look' | 'handOver' | 'printReservation'>
  cardTerminal: Pick<CardTerminal, 'desk' | 'charge' | 'abort' | 'lastWord'>
  orders: Pick<Orders, 'find'>
  readOrder(orderId: string): Promise<Order>
  customers: Customers
  notifications: Notifications
  users: Pick<Users, 'admit' | 'standing' | 'signOut'>
  pauses: ReturnType<typeof createSignInPauses>
  /** Aborts when the till stops. */
  signal: AbortSignal
}
