import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import { createBatches } from './batches'
import { createDesk } from './desk'
import { createLists } from './lists'
import { type CollectionServices, statusesOf } from './status'

export { statusesOf }

export const pickUpsCapability = capability({
  alsoIn: ['training'],
  start(terminal: Terminal & CollectionServices) {
    const batches = createBatches(terminal, () => lists.refresh())
    const lists = createLists(terminal, batches.isPrinting)
    return { pickUps: { ...lists, ...batches, ...createDesk(terminal) } }
  },
  routes: ({ pickUps }): Routes<'pickUps'> => ({ pickUps }),
})
