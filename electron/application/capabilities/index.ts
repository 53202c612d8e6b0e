import type { SecretStore } from '../../cluster/data-folder'
import { accountsCapability } from '../../services/accounts'
import { apiCapability, type OpenSites } from '../../services/api'
import { audienceCapability, leftOrdersCapability } from '../../services/audience'
import { backupsCapability, type Recovery } from '../../services/backups'
import { brandingCapability } from '../../services/branding'
import { cancellingCapability } from '../../services/cancelling'
import { cardsCapability } from '../../services/cards'
import { clusterCapability } from '../../services/cluster'
import { codesCapability } from '../../services/codes'
import { computersCapability } from '../../services/computers'
import { customersCapability } from '../../services/customers'
import { demoCapability } from '../../services/demo'
import { donorsCapability } from '../../services/donors'
import { type DoorOptions, doorCapability, openDoor } from '../../services/door'
import { drawersCapability } from '../../services/drawers'
import { eventsCapability } from '../../services/events'
import { hallsCapability } from '../../services/halls'
import { houseSeatsCapability } from '../../services/house-seats'
import { importsCapability } from '../../services/imports'
import { logsCapability } from '../../services/logs'
import { mailCapability } from '../../services/mail'
import { movesCapability } from '../../services/moves'
import { notificationsCapability, notifierCapability } from '../../services/notifications'
import { ordersCapability } from '../../services/orders'
import { packsCapability } from '../../services/packs'
import { paperCapability, type SystemPrinters } from '../../services/paper'
import { type PaymentTester, paymentTestCapability } from '../../services/payment-test'
import { paymentsCapability } from '../../services/payments'
import { pickUpsCapability } from '../../services/pick-ups'
import { promotersCapability } from '../../services/promoters'
import { reportsCapability } from '../../services/reports'
import { seasonsCapability } from '../../services/seasons'
import { expiryCapability, lostSalesCapability, sellingCapability } from '../../services/selling'
import { settingsCapability } from '../../services/settings'
import { type OpenShopSite, shopCapability } from '../../services/shop'
import { stripeCapability } from '../../services/stripe'
import { tillsCapability } from '../../services/tills'
import { usersCapability } from '../../services/users'
import { waitingCapability, waitingFromOutsideCapability } from '../../services/waiting'
import type { Terminal } from '../../terminal/capability'
import type { Computer } from '../../terminal/computer'
import { type Started, startCapabilities } from '../../terminal/start'
import { hosting } from './hosting'

const lowerFloors = [
  [
    settingsCapability,
    usersCapability,
    hallsCapability,
    ordersCapability,
    codesCapability,
    customersCapability,
  ],
  [
    drawersCapability,
    sellingCapability,
    expiryCapability,
    lostSalesCapability,
    paperCapability,
    stripeCapability,
    cardsCapability,
  ],
] as const

/**
 * Every core capability, in start-up order. A capability depends only on those before it. The counter, training mode,
 * hosted terminals and test terminals all start from this list.
 */
export const floors = [
  ...lowerFloors,
  [
    brandingCapability,
    doorCapability,
    eventsCapability,
    movesCapability,
    houseSeatsCapability,
    cancellingCapability,
    hosting(terminal => startCapabilities(lowerFloors, 'hosted', terminal)),
    demoCapability,
  ],
  [reportsCapability, mailCapability, notificationsCapability, notifierCapability],
  [backupsCapability, clusterCapability, tillsCapability, computersCapability, logsCapability],
  [
    waitingCapability,
    waitingFromOutsideCapability,
    accountsCapability,
    paymentsCapability,
    paymentTestCapability,
  ],
  [promotersCapability, leftOrdersCapability, audienceCapability, apiCapability, shopCapability],
  [pickUpsCapability, packsCapability, seasonsCapability, importsCapability, donorsCapability],
] as const

/** The parts of each capability that work before the cluster responds, keyed by the domain that they serve. */
export const openOfflineServices = async (till: DoorOptions) => ({ door: await openDoor(till) })
export type OfflineServices = Awaited<ReturnType<typeof openOfflineServices>>

/** What the application adds to its own terminal. */
export interface CounterTerminal extends Terminal, OfflineServices {
  computer: Computer
  recovery: Recovery
  printers: SystemPrinters | undefined
  secrets: SecretStore | undefined
  openSites: OpenSites
  openShopSite: OpenShopSite
  testPayments: PaymentTester
}

/** The counter's services, once started. */
export type Services = Started<typeof floors, 'counter', CounterTerminal>

/** The subset of services available in training mode. */
export type TrainingServices = Started<typeof floors, 'training', Terminal>
