import type { TerminalParts } from '../../terminal/uses'
import type { SellingService } from './service'

export type { Approved } from './seller'

/**
 * The terminal through which the audience and other programs buy. It runs in a till's process and shares its connection
 * and its replica, but has its own id, ledger, journal and queue. So it is never in a cashier's way.
 */
export interface Unattended extends TerminalParts {
  selling: SellingService
}

/** Subscribes to the sales and steps of the terminals that a till hosts. Its own `selling.onDone` does not hear of them. */
export type OnHostedDone = SellingService['onDone']
