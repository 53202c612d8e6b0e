import {
  type AnyContractProcedure,
  ContractProcedure,
  type InferSchemaInput,
  type InferSchemaOutput,
} from '@orpc/contract'
import { entryOperations } from './entries'
import { type ApiRoute, type OperationMeta, routeAt } from './operation'
import { peopleOperations } from './people'
import { programmeOperations } from './programme'
import { salesOperations } from './sales'

type Operations = typeof programmeOperations &
  typeof salesOperations &
  typeof peopleOperations &
  typeof entryOperations
export type OperationName = keyof Operations
type OperationSchema<Name extends OperationName, Of extends 'inputSchema' | 'outputSchema'> = NonNullable<
  Operations[Name]['~orpc'][Of]
>
export type ApiInput<Name extends OperationName> = InferSchemaOutput<OperationSchema<Name, 'inputSchema'>>
export type ApiOutput<Name extends OperationName> = InferSchemaInput<OperationSchema<Name, 'outputSchema'>>

const operations: Operations = {
  ...programmeOperations,
  ...salesOperations,
  ...peopleOperations,
  ...entryOperations,
}

/** The same operations under the paths used by E-Ticket and the reservation system. Ids move into the query or body. */
const otherNames: Record<string, [OperationName, ApiRoute]> = {
  userGet: ['getCustomer', 'GET /user'],
  userPost: ['createCustomer', 'POST /user'],
  eventGet: ['getEvent', 'GET /event'],
  eventPost: ['createEvent', 'POST /event'],
  orderGet: ['getOrder', 'GET /order'],
  orderPost: ['createOrder', 'POST /order'],
  paymentGet: ['listPayments', 'GET /payment'],
  paymentPost: ['createPayment', 'POST /payment'],
  notificationGet: ['listNotifications', 'GET /notification'],
  subscribeToEvent: ['subscribe', 'POST /subscribe-to-event'],
  ordersOne: ['getOrder', 'GET /orders/one'],
  ordersAdd: ['createOrder', 'POST /orders/add'],
  ordersSell: ['createPayment', 'POST /orders/sell'],
  ordersCancel: ['cancelOrder', 'POST /orders/cancel'],
  eventsOne: ['getEvent', 'GET /events/one'],
  eventsList: ['listEvents', 'GET /events/list'],
  eventsNew: ['createEvent', 'POST /events/new'],
}

function again([name, address]: [OperationName, ApiRoute]): AnyContractProcedure {
  const definition = (operations[name] as AnyContractProcedure)['~orpc']
  const summary = `The same as ${definition.route.method} ${definition.route.path}.`
  return new ContractProcedure({ ...definition, route: { ...routeAt(address), summary } })
}

/** All API operations, by operation id. Pages cannot call them, and API clients can call nothing else. */
export const apiContract: Record<string, AnyContractProcedure> = {
  ...operations,
  ...Object.fromEntries(Object.entries(otherNames).map(([name, other]) => [name, again(other)])),
}

/** The contract's metadata for each operation. `servedBy` differs from `name` for an alias that uses another system's path. */
export const apiOperations = Object.entries(apiContract).map(([name, procedure]) => {
  const definition = procedure['~orpc']
  const { method = '', path = '', summary = '' } = definition.route
  const servedBy = otherNames[name]?.[0] ?? (name as OperationName)
  const { tasks } = definition.meta as OperationMeta
  return { name, procedure, servedBy, method, path, summary, tasks, writes: method !== 'GET' }
})
export type ApiOperation = (typeof apiOperations)[number]
