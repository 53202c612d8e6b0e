import { v5 } from 'uuid'
import type { Package } from '#shared/seasons/package'
import { readOrders, wasGivenUp } from '../orders'
import type { Parts } from './parts'

/**
 * The id of an owner's renewal, the same at every till, so that she gets only one. A try that was given up uses its id up.
 * @returns undefined if she has had her renewal
 */
export async function freeOrderId(
  { connection }: Parts,
  { packageId }: Package,
  ownerKey: string,
): Promise<string | undefined> {
  for (let n = 0; ; n++) {
    const orderId = v5(`renewal ${packageId} ${ownerKey} ${n}`, v5.URL)
    const [renewal] = await readOrders(connection, [orderId])
    if (renewal) return undefined
    if (!(await wasGivenUp(connection, orderId))) return orderId
  }
}
