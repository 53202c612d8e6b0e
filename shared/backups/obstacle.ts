import { z } from 'zod'

/**
 * Why a lost sale or step cannot be recovered as it was:
 * - `taken`: some of its `places` now belong to other customers, or it would leave unreserved areas `oversold`. The other
 *   customers' orders are in `orders`;
 * - `event`: its event is gone or cancelled, or no longer has its place or price;
 * - `gift`, `voucher`: `code` is gone, or has too little left;
 * - `code`: it sold a gift card whose `code` has since been reissued;
 * - `card`: a card payment has no final outcome;
 * - `group`: more of its places have gone to other customers than one step can compare;
 * - `till`: `terminalId` issued one of its numbers, and has not compared its journal since;
 * - `number`: another order now has one of its numbers;
 * - `changed`: the order has since had a conflicting change;
 * - `level`: steps can be recovered only once all the venue's tills are updated;
 * - `unknown`: there is no record of the order's state after the step.
 */
export const obstacle = z.looseObject({
  why: z.enum([
    'taken',
    'event',
    'gift',
    'voucher',
    'code',
    'card',
    'group',
    'till',
    'number',
    'changed',
    'level',
    'unknown',
  ]),
  places: z.array(z.string()),
  oversold: z.array(z.looseObject({ area: z.string(), by: z.number().int() })).optional(),
  orders: z.array(z.looseObject({ orderId: z.string(), number: z.string() })).optional(),
  code: z.string().optional(),
  terminalId: z.string().optional(),
})
export type RestoreObstacle = z.infer<typeof obstacle>
