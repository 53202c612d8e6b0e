import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import type { Customers } from '../customers'
import type { MoveLimits } from './order-steps'
import { createMoves } from './service'

export const movesCapability = capability({
  alsoIn: ['training'],
  start: (terminal: Terminal & MoveLimits & { customers: Customers }) => ({
    moves: createMoves({ ...terminal, buyers: terminal.customers }),
  }),
  backgroundJobs: ({ moves }) => [moves.finishing],
  routes: ({ moves }): Routes<'moves'> => ({ moves }),
})
