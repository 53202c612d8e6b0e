import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import { statesOf } from '../../terminal/states'
import { createHalls } from './service'

export const hallsCapability = capability({
  alsoIn: ['training'],
  start: (terminal: Terminal) => ({ halls: createHalls(terminal) }),
  routes: ({ halls }): Routes<'halls'> => ({
    halls: { ...halls, list: (_, signal) => statesOf(halls.list, signal) },
  }),
})
