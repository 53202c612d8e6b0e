import type { TerminalParts } from '../../terminal/uses'
import type { Accounts } from '../accounts'
import type { CardTerminal } from '../cards'
import type { Customers } from '../customers'
import type { Notifications } from '../notifications'
import type { Orders } from '../orders'
import type { Paper } from '../paper'
import type { Unattended } from '../selling'
import type { Settings } from '../settings'
import type { createSignInPauses, Users } from '../users'
import type { Waiting } from '../waiting'

/** What the kiosk uses of its till. Whatever it sells, it sells at the unattended terminal. */
export interface AudienceParts extends TerminalParts {
  unattended(): Promise<Unattended>
  paper: Pick<Paper, 'look' | 'handOver' | 'printReservation' | 'codedTickets'>
  cardTerminal: Pick<CardTerminal, 'desk' | 'charge' | 'abort' | 'lastWord'>
  orders: Pick<Orders, 'find'>
  customers: Customers
  accounts: Accounts
  settings: Settings
  waiting: Pick<Waiting, 'enter' | 'noteCall' | 'passOn' | 'remove'>
  notifications: Notifications
  users: Pick<Users, 'admit' | 'standing' | 'outlive' | 'signOut'>
  pauses: ReturnType<typeof createSignInPauses>
  /** Aborts when the till stops. */
  signal: AbortSignal
}
