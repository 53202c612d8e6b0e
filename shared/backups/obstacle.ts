import { z } from 'zod'

/**
 * Why a lost sale or step cannot come back as it was:
 * - `taken`: somebody else has `places` of it; `orders` are theirs;
 * - `event`: its event is gone or cancelled, or no longer has its place or price;
 * - `gift`, `voucher`: `code` is gone, or has too little left;
 * - `code`: it sold a gift card whose `code` was given out again;
 * - `card`: a card payment has no final outcome;
 * - `group`: others have had more of its places than one step can compare;
 * - `till`: `terminalId` gave one of its numbers, and has not compared its journal since;
 * - `number`: another order has one of its numbers by now;
 * - `changed`: the order was changed in another way since;
 * - `level`: steps come back only in a venue whose tills are all updated;
 * - `unknown`: no record says what the step made of the order.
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
  orders: z.array(z.looseObject({ orderId: z.string(), number: z.string() })).optional(),
  code: z.string().optional(),
  terminalId: z.string().optional(),
})
export type RestoreObstacle = z.infer<typeof obstacle>
