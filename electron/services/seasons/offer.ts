import { v5 } from 'uuid'
import type { Order, TicketLine } from '#shared/orders/order'
import type { Subscriber } from '#shared/seasons/contract'
import type { Package } from '#shared/seasons/package'
import { readOrders, wasGivenUp } from '../orders'
import type { Parts } from './parts'

/** One of last season's tickets, with its order. */
type Last = { order: Order; usual: TicketLine }

/** What an owner has been offered. */
export interface Offer {
  /** The id of her next renewal. It is the same at every till, so that she gets only one. */
  orderId: string
  /** A ticket whose offer was `made` is reserved, paid or given up. One that `missed` the deadline can get another. */
  of(last: Last): NonNullable<Subscriber['offer']>
}

/** The deadline released it, and not the subscriber. */
const wasMissed = ({ status, reservedUntil = '', steps = [] }: Order) =>
  status === 'released' && Date.parse(steps.at(-1)?.at ?? '') >= Date.parse(reservedUntil)

/** The last renewal under one name, and the id of the next. A try that was given up uses its id up. */
async function renewalsOf({ connection }: Parts, { packageId }: Package, key: string) {
  let latest: Order | undefined
  for (let n = 0; ; n++) {
    const orderId = v5(`renewal ${packageId} ${key} ${n}`, v5.URL)
    const [renewal] = await readOrders(connection, [orderId])
    if (renewal) latest = renewal.order
    else if (!(await wasGivenUp(connection, orderId))) return { latest, orderId }
  }
}

/** A customer who was merged since has her renewal under her old name, so last season's buyers count too. */
export async function offerTo(
  parts: Parts,
  pack: Package,
  { key, held }: { key: string; held: readonly Last[] },
): Promise<Offer> {
  const own = await renewalsOf(parts, pack, key)
  const latest = new Map([[key, own.latest]])
  for (const { buyer = key } of held.map(({ order }) => order))
    if (!latest.has(buyer)) latest.set(buyer, (await renewalsOf(parts, pack, buyer)).latest)
  return {
    orderId: own.orderId,
    of({ order: { buyer = key }, usual }) {
      const renewals = [own.latest, latest.get(buyer)].filter(renewal => renewal !== undefined)
      const withIt = renewals.find(({ lines }) =>
        lines.some(({ season }) => season?.renews === usual.season?.holderId),
      )
      if (withIt) return wasMissed(withIt) ? 'missed' : 'made'
      return renewals.length > 0 ? 'made' : 'not-made'
    },
  }
}
