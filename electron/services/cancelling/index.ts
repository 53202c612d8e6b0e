import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import { onceSwitchedOn, type Settings } from '../settings'
import type { Parts } from './parts'
import { createCancelling } from './service'

export const cancellingCapability = capability({
  alsoIn: ['training'],
  start: (terminal: Terminal & Pick<Parts, 'customers' | 'orders' | 'selling'> & { settings: Settings }) => ({
    cancelling: createCancelling(terminal),
  }),
  // An older till would not know that the guests may have their money back.
  routes: ({ cancelling, settings }): Routes<'cancelling'> => ({
    cancelling: { ...cancelling, postpone: onceSwitchedOn(settings, cancelling.postpone) },
  }),
})
