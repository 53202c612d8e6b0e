import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import type { Parts } from './parts'
import { createCancelling } from './service'

export const cancellingCapability = capability({
  alsoIn: ['training'],
  start: (terminal: Terminal & Pick<Parts, 'orders' | 'selling'>) => ({
    cancelling: createCancelling(terminal),
  }),
  routes: ({ cancelling }): Routes<'cancelling'> => ({ cancelling }),
})
