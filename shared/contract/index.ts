import type { ContractRouterClient } from '@orpc/contract'
import { accessContract } from './access'
import { adminContract } from './admin'
import { houseServerContract } from './api/house-server'
import { apiKeysContract } from './api/keys'
import { approvalsContract } from './approvals'
import { audienceContract } from './audience'
import { backupsContract } from './backups'
import { basketsContract } from './baskets'
import { blocksContract } from './blocks'
import { cardTerminalContract } from './card-terminal'
import { clusterContract } from './cluster'
import { codesContract } from './codes'
import { customersContract } from './customers'
import { drawersContract } from './drawers'
import { eventsContract } from './events'
import { foyerContract } from './foyer'
import { hallsContract } from './halls'
import { invitationsContract } from './invitations'
import { logsContract } from './logs'
import { mailContract } from './mail'
import { movesContract } from './moves'
import { notificationsContract } from './notifications'
import { ordersContract } from './orders'
import { organisersContract, ownEventsContract } from './organisers'
import { paperContract } from './paper'
import { peopleContract } from './people'
import { proofContract } from './proof'
import { readinessContract } from './readiness'
import { reportsContract } from './reports'
import { rescueContract } from './rescue'
import { secondCashierContract } from './second-cashier'
import { sellingContract } from './selling'
import { sessionContract } from './session'
import { settingsContract } from './settings'
import { signingContract } from './signing'
import { summariesContract } from './summaries'
import { systemContract } from './system'
import { trainingContract } from './training'
import { updatesContract } from './updates'
import { usersContract } from './users'

/** Declared domain by domain: the inferred type is too long for the compiler to emit in a declaration. */
type Contract = {
  system: typeof systemContract
  session: typeof sessionContract
  users: typeof usersContract
  events: typeof eventsContract
  halls: typeof hallsContract
  moves: typeof movesContract
  selling: typeof sellingContract
  baskets: typeof basketsContract
  blocks: typeof blocksContract
  orders: typeof ordersContract
  drawers: typeof drawersContract
  paper: typeof paperContract
  mail: typeof mailContract
  cardTerminal: typeof cardTerminalContract
  signing: typeof signingContract
  reports: typeof reportsContract
  codes: typeof codesContract
  approvals: typeof approvalsContract
  settings: typeof settingsContract
  summaries: typeof summariesContract
  backups: typeof backupsContract
  customers: typeof customersContract
  people: typeof peopleContract
  notifications: typeof notificationsContract
  cluster: typeof clusterContract
  proof: typeof proofContract
  readiness: typeof readinessContract
  rescue: typeof rescueContract
  access: typeof accessContract
  invitations: typeof invitationsContract
  updates: typeof updatesContract
  houseServer: typeof houseServerContract
  apiKeys: typeof apiKeysContract
  admin: typeof adminContract
  organisers: typeof organisersContract
  ownEvents: typeof ownEventsContract
  logs: typeof logsContract
  training: typeof trainingContract
  secondCashier: typeof secondCashierContract
  foyer: typeof foyerContract
  audience: typeof audienceContract
}

/** Everything a page may ask of its terminal. */
export const contract: Contract = {
  system: systemContract,
  session: sessionContract,
  users: usersContract,
  events: eventsContract,
  halls: hallsContract,
  moves: movesContract,
  selling: sellingContract,
  baskets: basketsContract,
  blocks: blocksContract,
  orders: ordersContract,
  drawers: drawersContract,
  paper: paperContract,
  mail: mailContract,
  cardTerminal: cardTerminalContract,
  signing: signingContract,
  reports: reportsContract,
  codes: codesContract,
  approvals: approvalsContract,
  settings: settingsContract,
  summaries: summariesContract,
  backups: backupsContract,
  customers: customersContract,
  notifications: notificationsContract,
  people: peopleContract,
  cluster: clusterContract,
  proof: proofContract,
  readiness: readinessContract,
  rescue: rescueContract,
  access: accessContract,
  invitations: invitationsContract,
  updates: updatesContract,
  houseServer: houseServerContract,
  apiKeys: apiKeysContract,
  admin: adminContract,
  organisers: organisersContract,
  ownEvents: ownEventsContract,
  logs: logsContract,
  training: trainingContract,
  secondCashier: secondCashierContract,
  foyer: foyerContract,
  audience: audienceContract,
}

/** The typed client a page holds; every call rejects with a refusal of the contract or with a broken connection. */
export type TerminalClient = ContractRouterClient<typeof contract>
