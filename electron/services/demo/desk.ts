import type { Service } from '#shared/contract/service'
import type { Unattended } from '../selling'

export const cashier = { username: 'second.cashier', name: 'Róisín Furlong', role: 'cashier' } as const

/** The simulated cashier's terminal. It runs in the till's process, with its own id, sequences, journal and tray. */
export interface DemoDesk extends Unattended {
  drawers: Service<
    'drawers',
    'open' | 'interim' | 'count' | 'close',
    { username: string; role: 'cashier' | 'manager' }
  >
}
