import type { TerminalParts } from '../../terminal/uses'
import type { SellingService } from './service'

export type { Approved } from './seller'

/**
 * The terminal that sells to kiosk customers and integrations. It runs in a till's process and shares that till's
 * connection and replica. It has its own id, sequences, journal and queue, so it never blocks a cashier.
 */
export interface Unattended extends TerminalParts {
  selling: SellingService
}

/** Subscribes to the sales and steps of a till's hosted terminals, which the till's own `selling.onDone` does not report. */
export type OnHostedDone = SellingService['onDone']
