import type { Service } from '#shared/contract/service'
import type { Welcome } from '#shared/base/system-contract'
import type { Prepared } from '#shared/training/contract'
import { Refusal } from '#shared/contract/refusals'
import type { Sheet } from '#shared/training/sheet'
import type { Connection } from '../cluster/model'
import type { HouseServer } from '../services/api/server'
import type { Log } from '../logging/log'
import type { Replica, Told } from '../replica'
import type { Access } from '../services/tills/access'
import type { ApiKeys } from '../services/api/keys'
import type { Audience } from '../services/audience/service'
import type { Backups } from '../services/backups/service'
import type { Rescue } from '../services/backups/rescue'
import type { CardTerminal } from '../services/cards/service'
import type { Clock } from '../terminal/clock'
import type { ClusterPanel } from '../services/cluster/service'
import type { Codes } from '../services/codes/service'
import type { Customers } from '../services/customers/service'
import type { Drawers } from '../services/drawers/service'
import type { Settlements } from '../services/drawers/settlements'
import type { Events } from '../services/events/service'
import type { Foyer } from '../services/audience/left-orders'
import type { Halls } from '../services/halls/service'
import type { Invitations } from '../services/tills/invitations'
import type { Mail } from '../services/mail/service'
import type { Moves } from '../services/moves/service'
import type { Notifications } from '../services/notifications/service'
import type { Orders } from '../services/orders/service'
import type { OwnEvents } from '../services/organisers/own-events'
import type { Paper } from '../services/paper/service'
import type { Proof } from '../services/cluster/proof'
import type { SecondCashier } from '../services/demonstration/second-cashier'
import type { Selling } from '../services/selling/service'
import type { Settings } from '../services/settings/service'
import type { Signing } from '../services/signing/service'
import type { Summaries } from '../services/reports/summaries'
import type { StatusBoard } from '../terminal/status'
import type { Unattended } from '../services/selling/unattended'
import type { Updates } from '../services/tills/updates'
import type { Users } from '../services/users/service'
import type { Approvals } from '../services/users/approvals'
import type { Pins } from '../services/users/pins'
import type { Warehouse } from '../warehouse'

/** What runs for a counter. A training has these services, and no others. */
export interface CounterServices {
  connection: Connection
  replica: Replica
  clock: Clock
  users: Users
  pins: Pins
  approvals: Approvals
  events: Events
  halls: Halls
  moves: Moves
  codes: Codes
  settings: Settings
  customers: Customers
  notifications: Notifications
  orders: Orders
  selling: Selling
  drawers: Drawers
  paper: Paper
  signing: Signing
  cardTerminal: CardTerminal
  foyer: Foyer
  welcome(): Welcome
}

/** What runs once this terminal is up. */
export interface Services extends CounterServices {
  /** The terminal for the audience and for programs, opened at first use. @throws ClusterFailure */
  unattended(): Promise<Unattended>
  mail: Mail
  /** The audience's window, loaded at first use. */
  audience(): Promise<Audience>
  summaries: Summaries
  backups: Backups
  warehouse: Warehouse
  accounts: Service<'reports', 'accounts' | 'setAccounts'>
  settlements: Settlements
  cluster: ClusterPanel
  proof: Proof
  logs: Service<'logs'>
  organisers: Service<'organisers'>
  ownEvents: OwnEvents
  /** Runs the checks that should pass before the doors open. */
  readiness: Service<'readiness'>
  invitations: Invitations
  updates: Updates
  houseServer: HouseServer
  apiKeys: ApiKeys
  secondCashier: SecondCashier
  /** Fills an empty cluster with the demonstration house. @returns how many users it made. */
  setUpDemo(): Promise<number>
}

/** A throw-away terminal on a copy of the house. */
export interface Practice {
  readonly status: StatusBoard
  readonly services: CounterServices
  sheetOf(username: string): Told<Sheet>
}

/** Starts and ends this till's `Practice`. A window is known by the signal that aborts when its connection ends. */
export interface Training {
  prepare(real: Services, username: string): Promise<Prepared>
  /** @returns undefined if that training is over */
  join(trainingId: string, username: string, closed: AbortSignal): Practice | undefined
  leave(closed: AbortSignal): void
}

export interface RouterOptions {
  readonly training: Training
  readonly status: StatusBoard
  readonly access: Access
  /** Undefined while the terminal is coming up: most procedures then refuse with `STARTING`. */
  services(): Services | undefined
  /** Defined only if this till's own nodes did not start. */
  rescue(): Rescue | undefined
  /** Ends the terminal and starts it with what is saved in its folder now. Returns at once. */
  startAgain(): void
  /** Asks the host to end the application. */
  end(): void
  log: Log
}

/** The services, once there are any. @throws Refusal `STARTING` before that. */
export function running({ services }: Pick<RouterOptions, 'services'>): Services {
  const up = services()
  if (!up) throw new Refusal('STARTING', {})
  return up
}
