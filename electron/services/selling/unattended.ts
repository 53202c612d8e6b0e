import type { TerminalParts } from '../../terminal/uses'
import type { SellingService } from './service'

export type { Approved } from './seller'

/**
 * The terminal through which kiosk customers and integrations buy. It runs in a till's process and shares its connection
 * and replica, but has its own id, sequences, journal and queue, so it never blocks a cashier.
 */
export interface Unattended extends TerminalParts {
  selling: SellingService
}

/** Subscribes to the sales and steps of the terminals that a till hosts. The till's own `selling.onDone` does not report them. */
export type OnHostedDone = SellingService['onDone']
