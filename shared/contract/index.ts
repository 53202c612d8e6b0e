import type { ContractRouterClient } from '@orpc/contract'
import { accessContract } from '../tills/access-contract'
import { adminContract } from '../cluster/keyspace-contract'
import { houseServerContract } from '../api/server-contract'
import { apiKeysContract } from '../api/keys-contract'
import { approvalsContract } from '../users/approvals-contract'
import { audienceContract } from '../audience/contract'
import { backupsContract } from '../backups/contract'
import { basketsContract } from '../selling/baskets-contract'
import { blocksContract } from '../selling/blocks-contract'
import { cardTerminalContract } from '../cards/contract'
import { clusterContract } from '../cluster/contract'
import { codesContract } from '../codes/contract'
import { customersContract } from '../customers/contract'
import { drawersContract } from '../drawers/contract'
import { eventsContract } from '../events/contract'
import { foyerContract } from '../audience/staff-contract'
import { hallsContract } from '../halls/contract'
import { invitationsContract } from '../tills/invitations-contract'
import { logsContract } from '../logs/contract'
import { mailContract } from '../mail/contract'
import { movesContract } from '../moves/contract'
import { notificationsContract } from '../notifications/contract'
import { ordersContract } from '../orders/contract'
import { organisersContract, ownEventsContract } from '../organisers/contract'
import { paperContract } from '../paper/contract'
import { peopleContract } from '../customers/records-contract'
import { proofContract } from '../cluster/proof-contract'
import { readinessContract } from '../cluster/readiness-contract'
import { reportsContract } from '../reports/contract'
import { rescueContract } from '../backups/rescue-contract'
import { secondCashierContract } from '../demonstration/contract'
import { sellingContract } from '../selling/contract'
import { sessionContract } from '../users/session-contract'
import { settingsContract } from '../settings/contract'
import { signingContract } from '../signing/contract'
import { summariesContract } from '../reports/summaries-contract'
import { systemContract } from '../base/system-contract'
import { trainingContract } from '../training/contract'
import { updatesContract } from '../tills/updates-contract'
import { usersContract } from '../users/contract'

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
