import type { Warehouse } from '../../data/warehouse'
import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import type { Customers } from '../customers'
import type { Settlements } from '../drawers'
import type { MailService } from '../mail'
import type { SellingService, Unattended } from '../selling'
import { createAllotting } from './allotting'
import { createAppointing } from './appointing'
import { createOwnEvents } from './own-events'
import { keepPromoterPages } from './pages'

type PromoterDependencies = {
  customers: Customers
  selling: SellingService
  unattended(): Promise<Unattended>
  warehouse: Warehouse
  settlements: Settlements
  mail: MailService
}

export const promotersCapability = capability({
  start(terminal: Terminal & PromoterDependencies) {
    const promoterPages = keepPromoterPages(terminal)
    terminal.mail.addWriter(promoterPages.writer)
    return {
      promoterPages,
      promoters: {
        ...createAppointing(terminal),
        ...createAllotting({ ...terminal, blocks: terminal.selling.blocks }),
      },
      ownEvents: createOwnEvents(terminal),
    }
  },
  backgroundJobs: ({ promoterPages }) => [promoterPages],
  routes: ({ promoters, ownEvents }): Routes<'promoters' | 'ownEvents'> => ({
    promoters,
    ownEvents: {
      list: (_, _signal, asker) => ownEvents.list(asker()),
      read: (input, _signal, asker) => ownEvents.read(asker(), input),
      sell: ownEvents.sell,
    },
  }),
})
