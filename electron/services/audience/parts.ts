import type { Order } from '#shared/orders/order'
import type { CardTerminal } from '../cards/service'
import type { Customers } from '../customers/service'
import type { Notifications } from '../notifications/service'
import type { Orders } from '../orders/service'
import type { Paper } from '../paper/service'
import type { Unattended } from '../selling/unattended'
import type { Users } from '../users/service'
import type { createSignInPauses } from '../users/sign-in-pauses'
import type { TerminalParts } from '../../terminal/uses'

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
