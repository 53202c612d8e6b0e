import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import type { Drawers } from '../drawers'
import type { SellingService } from '../selling'
import { createSigning } from './service'

export type { SigningService } from './service'

export const signingCapability = capability({
  alsoIn: ['training', 'hosted'],
  async start(terminal: Terminal & { selling: SellingService; drawers: Drawers }) {
    const { running, patience, selling, drawers } = terminal
    const signing = running.add(await patience.untilReached(() => createSigning(terminal)))
    selling.onDone(signing.wake)
    drawers.onDone(signing.wake)
    return { signing }
  },
  recover: async ({ signing }) => signing.wake(),
  routes: ({ signing }): Routes<'signing'> => ({ signing }),
})
