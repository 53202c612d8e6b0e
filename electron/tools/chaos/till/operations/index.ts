import { afterwardOperations } from './afterwards'
import { operationsAtStripe } from './at-stripe'
import { basketOperations } from './baskets'
import { blockOperations } from './blocks'
import { customerOperations } from './customers'
import { doorOperations } from './door'
import { drawerOperations } from './drawers'
import { goodsOperations } from './goods'
import { importOperations } from './imports'
import { manualTicketOperations } from './manual-tickets'
import { moveOperations } from './moves'
import type { ChaosOperation } from './operation'
import type { OrderWriter } from './order-writers'
import { orderOperations } from './orders'
import { otherDateOperations } from './other-dates'
import { planOperations } from './plans'
import { reservationOperations } from './reservations'
import { saleOperations } from './sales'
import { seasonOperations } from './seasons'
import { shopOperations } from './shop'
import { stripeOperations } from './stripe'
import { venueOperations } from './venue'
import { waitingOperations } from './waiting'

const tables = [
  basketOperations,
  moveOperations,
  saleOperations,
  manualTicketOperations,
  orderOperations,
  afterwardOperations,
  customerOperations,
  waitingOperations,
  blockOperations,
  venueOperations,
  planOperations,
  doorOperations,
  otherDateOperations,
  drawerOperations,
  goodsOperations,
  seasonOperations,
  reservationOperations,
  importOperations,
  shopOperations,
  stripeOperations,
  operationsAtStripe,
] as const

type WritersIn<Operation> = Operation extends { writes: (infer Writer)[] } ? Writer : never

// The compiler names any procedure that writes an order and has no operation.
;({}) satisfies Record<Exclude<OrderWriter, WritersIn<(typeof tables)[number][number]>>, never>

/** All random operations, shared by the chaos tests and the model test of orders. */
export const operations: readonly ChaosOperation[] = tables.flat()
