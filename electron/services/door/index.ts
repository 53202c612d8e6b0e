import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import type { Orders } from '../orders'
import type { SellingService } from '../selling'
import { admitSale, entriesRoutes } from './entries'
import { followCluster } from './follow'
import { createLink } from './link'
import type { Door } from './offline-service'

export { scanForProgram } from './entries'
export { type Door, type DoorOptions, openDoor } from './offline-service'

/** Connects the door, which is an offline service, with the cluster. */
export const doorCapability = capability({
  start(terminal: Terminal & { door: Door; orders: Orders; selling: SellingService }) {
    const { door, selling, running, log } = terminal
    const link = createLink(terminal, door)
    door.connect(link)
    running.atEnd(() => door.connect(undefined))
    selling.onDone(done => {
      admitSale(door, done).catch((err: unknown) =>
        log.error({ 'event.action': 'sale-not-admitted', err }, 'could not mark a sale as admitted'),
      )
    })
    return { doorBackgroundJobs: [followCluster(terminal), link.handingIn] }
  },
  backgroundJobs: ({ doorBackgroundJobs }) => doorBackgroundJobs,
  routes: (terminal): Routes<'entries'> => ({ entries: entriesRoutes(terminal) }),
})
