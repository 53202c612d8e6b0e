import type { ApiInput, OperationName } from '#shared/api/http/index'
import type { contract } from '#shared/contract/index'
import type { Domain, Input, ProcedureName } from '#shared/contract/service'

type IfAboutOrder<Given, Name> = Given extends { orderId: string } | { orderIds: string[] } ? Name : never

/** The procedures that write something, and whose input names an order. */
type AboutOrders =
  | {
      [D in Domain]: {
        [Name in ProcedureName<D> & string]: (typeof contract)[D][Name] extends {
          '~orpc': { errorMap: { OUTCOME_UNKNOWN: unknown } }
        }
          ? IfAboutOrder<Input<D, Name>, `${D}.${Name}`>
          : never
      }[ProcedureName<D> & string]
    }[Domain]
  | { [Name in OperationName]: IfAboutOrder<ApiInput<Name>, `api.${Name}`> }[OperationName]

/** These name an order, but leave it unchanged. */
type WritesElsewhere =
  // The order changes only when Stripe reports the refund.
  | 'cardTerminal.refundAtReader'
  | `api.${'get' | 'list'}${string}`
  | `pickUps.${string}`
  | `${'selling' | 'seasons'}.hold`
  | 'api.mailOrder'
  | 'baskets.recall'
  | 'blocks.unblockIntoBasket'
  | 'cancelling.markRung'
  | 'mail.send'

/** These write orders without naming them. */
type Indirect =
  | `imports.${'bring' | 'takeBack' | 'agencyRefunded'}`
  | `customerRecords.${'merge' | 'erase'}`
  | `waiting.${'enter' | 'passOn'}`
  | 'api.createOrder'
  | 'cancelling.postpone'
  | 'events.cancel'
  | 'holds.addGuests'
  | 'moves.move'
  | 'packs.enter'
  | 'seasons.renew'

/** The procedures that write orders. A new procedure that names an order is one of them until it is listed as an exception. */
export type OrderWriter = Exclude<AboutOrders, WritesElsewhere> | Indirect
