import type { TerminalParts } from '../../terminal/uses'
import type { VenueClock } from '../../terminal/venue-clock'
import type { AccountService } from '../accounts'
import type { CardTerminal } from '../cards'
import type { Customers } from '../customers'
import type { Notifications } from '../notifications'
import type { Orders } from '../orders'
import type { PrintService } from '../paper'
import type { Unattended } from '../selling'
import type { SettingsService } from '../settings'
import type { createSignInPauses, UserService } from '../users'
import type { WaitingListService } from '../waiting'

/** The parts of the till that the kiosk uses. All its sales go through the unattended terminal. */
export interface KioskDependencies extends TerminalParts {
  clock: VenueClock
  unattended(): Promise<Unattended>
  paper: Pick<PrintService, 'look' | 'handOver' | 'handOverReceipt' | 'printReservation' | 'codedTickets'>
  cardTerminal: Pick<CardTerminal, 'desk' | 'charge' | 'abort' | 'lastWord'>
  orders: Pick<Orders, 'find'>
  customers: Customers
  accounts: AccountService
  settings: SettingsService
  waiting: Pick<WaitingListService, 'enter' | 'noteCall' | 'passOn' | 'remove'>
  notifications: Notifications
  users: Pick<UserService, 'admit' | 'standing' | 'outlive' | 'signOut'>
  pauses: ReturnType<typeof createSignInPauses>
  /** Aborts when the till stops. */
  signal: AbortSignal
}
