import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import type { SellingService } from '../selling'
import { keepWindow } from './keep-window'
import { createLeftOrders } from './left-orders'
import type { KioskDependencies } from './parts'

export { discreet } from './discreet'
export { shownOrder } from './orders'
export { handOut, wasHandedOut } from './pickups'
export { requireListed } from './programme'
export { withDoorCodes } from './purchases'
export { shownBasket, shownInventory } from './shown'
export { Visit } from './visit'
export { visitBaskets } from './visit-baskets'

/** The staff-facing side of the kiosk. */
export const leftOrdersCapability = capability({
  alsoIn: ['training'],
  start(terminal: Terminal & { selling: SellingService }) {
    const leftOrders = terminal.running.add(createLeftOrders(terminal))
    terminal.selling.onDone(leftOrders.after)
    return { leftOrders }
  },
  routes: ({ leftOrders }): Routes<'audienceDesk'> => ({ audienceDesk: leftOrders }),
})

/** The kiosk itself. The router forwards each customer's calls to their visit. */
export const audienceCapability = capability({
  start: (terminal: Terminal & Omit<KioskDependencies, 'pauses'>) => ({ audience: keepWindow(terminal) }),
})
