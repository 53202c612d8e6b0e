import { v5 } from 'uuid'
import type { Order } from '#shared/orders/order'
import type { Package } from '#shared/seasons/package'
import { readOrders, wasGivenUp } from '../orders'
import type { Parts } from './parts'

/** How an owner's offer stands. Whoever only missed the deadline can get another. */
export type Offer =
  | { was: 'made' }
  | { was: 'not-made'; orderId: string }
  /** `open` has last season's holders whose seats were still reserved at the deadline. */
  | { was: 'missed'; orderId: string; open: string[] }

/** How the offer stands for one of last season's tickets. */
export const offerFor = (offer: Offer, holderId = ''): Offer['was'] =>
  offer.was === 'missed' && !offer.open.includes(holderId) ? 'made' : offer.was

/** The deadline released it, and not the subscriber. */
const wasMissed = ({ status, reservedUntil = '', steps = [] }: Order) =>
  status === 'released' && Date.parse(steps.at(-1)?.at ?? '') >= Date.parse(reservedUntil)

/** The id of an owner's next renewal is the same at every till, so that she gets only one. A try that was given up uses its id up. */
export async function offerTo(
  { connection }: Parts,
  { packageId }: Package,
  ownerKey: string,
): Promise<Offer> {
  let open: string[] | undefined
  for (let n = 0; ; n++) {
    const orderId = v5(`renewal ${packageId} ${ownerKey} ${n}`, v5.URL)
    const [renewal] = await readOrders(connection, [orderId])
    if (renewal && !wasMissed(renewal.order)) return { was: 'made' }
    if (renewal) open = renewal.order.lines.flatMap(({ season }) => season?.renews ?? [])
    else if (!(await wasGivenUp(connection, orderId)))
      return open ? { was: 'missed', orderId, open } : { was: 'not-made', orderId }
  }
}
