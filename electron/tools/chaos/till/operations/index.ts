import { afterwardOperations } from './afterwards'
import { basketOperations } from './baskets'
import { blockOperations } from './blocks'
import { customerOperations } from './customers'
import { doorOperations } from './door'
import { drawerOperations } from './drawers'
import { goodsOperations } from './goods'
import { manualTicketOperations } from './manual-tickets'
import { moveOperations } from './moves'
import type { ChaosOperation } from './operation'
import { orderOperations } from './orders'
import { otherDateOperations } from './other-dates'
import { planOperations } from './plans'
import { saleOperations } from './sales'
import { seasonOperations } from './seasons'
import { venueOperations } from './venue'
import { waitingOperations } from './waiting'

/** All the operations that cashiers perform in a chaos test. */
export const operations: readonly ChaosOperation[] = [
  ...basketOperations,
  ...moveOperations,
  ...saleOperations,
  ...manualTicketOperations,
  ...orderOperations,
  ...afterwardOperations,
  ...customerOperations,
  ...waitingOperations,
  ...blockOperations,
  ...venueOperations,
  ...planOperations,
  ...doorOperations,
  ...otherDateOperations,
  ...drawerOperations,
  ...goodsOperations,
  ...seasonOperations,
]
