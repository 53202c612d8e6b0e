import type { LostSale } from '#shared/backups/lost-sale'
import type { Order } from '#shared/orders/order'
import type { Random } from '../../../services/demo/venue/random'
import type { Computer } from '../../testing/computers/computer'
import { keysAt, type Site } from '../../testing/computers/site'
import { until } from '../../testing/computers/until'
import { keepSelling } from '../computers/cashier'

const betweenSalesMs = 700

/** Ends a disaster at the first rule that the application breaks. */
export class Violation extends Error {
  constructor(
    readonly rule: string,
    about: string,
  ) {
    super(about)
  }
}

export function demand(rule: string, isKept: unknown, otherwise: string): void {
  if (!isKept) throw new Violation(rule, otherwise)
}

/** Leaves out the records that mark an attempt as abandoned, which have no tickets. */
export const ordersAt = async (at: Computer) =>
  (await keysAt<Order>(at, 'order:')).filter(({ lines }) => lines)

/** A site whose tills sell standing tickets throughout a disaster. */
export class Scene implements Disposable {
  readonly #cashiers = new Map<Computer, ReturnType<typeof keepSelling>>()
  readonly #over = new AbortController()

  constructor(
    readonly site: Site,
    readonly seed: number,
    readonly random: Random,
    readonly say: (sentence: string) => void,
  ) {}

  sellAt(...computers: Computer[]): void {
    for (const one of computers) this.#cashiers.set(one, keepSelling(one, this.#over.signal, betweenSalesMs))
  }

  /**
   * Ends the sales, and compares what the tills confirmed with what the surviving cluster stores.
   * @param conflicts how many orders cannot be recovered, because both clusters sold their seat
   */
  async check(at: Computer, conflicts = 0) {
    this.#over.abort()
    for (const finish of await Promise.all(this.#cashiers.values())) await finish()
    const confirmed = new Set([...this.#cashiers.keys()].flatMap(({ sold }) => sold))
    const orders = await until('all sales have come back', async () => {
      const stored = await ordersAt(at)
      return stored.length >= confirmed.size - conflicts ? stored : undefined
    }).catch(() => ordersAt(at))
    const stored = new Set(orders.map(({ orderId }) => orderId))
    const open = (await keysAt<LostSale>(at, 'lost:')).filter(({ settled }) => !settled)
    const listed = new Set(open.map(({ orderId }) => orderId))

    const lost = [...confirmed].filter(id => !stored.has(id) && !listed.has(id))
    demand('order-lost', lost.length === 0, `Neither stored nor listed: ${lost}`)
    const extra = [...stored].filter(id => !confirmed.has(id) || listed.has(id))
    demand('order-duplicated', extra.length === 0, `Never confirmed, or both stored and listed: ${extra}`)
    const places = orders.flatMap(({ lines }) => lines.map(({ areaId, slot }) => `${areaId} ${slot}`))
    demand('place-sold-twice', new Set(places).size === places.length, 'Two orders have the same place.')
    demand(
      'needless-conflict',
      listed.size === conflicts,
      `${listed.size} orders are listed, not ${conflicts}.`,
    )
    await at.command('audit').catch((error: Error) => demand('audit', false, error.message))
    return { orders: confirmed.size, conflicts: listed.size }
  }

  [Symbol.dispose](): void {
    this.#over.abort()
  }
}

export type Disaster = (scene: Scene) => ReturnType<Scene['check']>
