import { newId } from '#shared/base/ids'
import type { ImportEntry } from '#shared/imports/entries'
import { dueFromAgency } from '#shared/orders/elsewhere'
import { importsCapability } from '../../../../services/imports'
import { ordersWithOldCode, readOrders } from '../../../../services/orders'
import { pricesMinor, venue } from '../../venue'
import { type ChaosWindow, unchecked } from '../window'
import type { ChaosOperation } from './operation'
import { note, stepOn } from './steps'

type Row = ImportEntry<'tickets'>

const importsAt = async ({ terminal }: ChaosWindow) => (await importsCapability.start(terminal)).imports
const imported = ({ sold }: ChaosWindow) => sold.map(({ order }) => order).filter(order => order.elsewhere)
const hasImported = (window: ChaosWindow) => imported(window).length > 0

/** A row with one standing ticket, for any performance of the season. */
function aRow({ random }: ChaosWindow, number: string, agency: string | undefined, state: Row['state']): Row {
  const ticket = {
    areaId: venue.floor.areaId,
    code: `C${random.below(1e9)}`,
    priceMinor: random.pick(pricesMinor),
  }
  return {
    order: { key: number, number, ...(state === 'unpaid' && { paidMinor: random.pick([0, 5_00]) }) },
    ...(agency && { agency: { name: agency, isFinal: false } }),
    performance: random.pick(venue.season.eventIds),
    state,
    currency: 'EUR',
    tickets: [ticket],
  }
}

const bring = (window: ChaosWindow, operation: string, entries: Row[]) =>
  unchecked(window, operation, async () => {
    const { connection, seller } = window.terminal
    const file = { importId: newId(), fileName: 'sales.csv', isTrial: false, isLast: true }
    await (await importsAt(window)).bring(seller, { ...file, part: { kind: 'tickets', entries } })
    const orderIds = await ordersWithOldCode(connection, entries[0]?.order.number ?? '')
    for (const { order } of await readOrders(connection, orderIds)) note(window, order)
  })

/** Orders that an agency or the venue's earlier system sold. */
export const importOperations = [
  {
    name: 'import an order',
    writes: ['imports.bring'],
    notIn: 'restores',
    weight: 0.5,
    run(window) {
      const { random } = window
      const [number, agency] = [`N${random.below(1e9)}`, random.pick(['Agency', undefined])]
      const state = agency || random.below(3) > 0 ? 'paid' : 'unpaid'
      const rows = Array.from({ length: 2 + random.below(2) }, () => aRow(window, number, agency, state))
      return bring(window, 'import an order', rows)
    },
  },
  {
    name: 'import a later file',
    writes: ['imports.bring'],
    notIn: 'chaos',
    weight: 0.5,
    can: hasImported,
    run(window) {
      const { random } = window
      const { number = '', agency, tickets = [] } = random.pick(imported(window)).elsewhere ?? {}
      const added = aRow(window, number, agency, 'paid')
      const rows = tickets.map(
        ({ eventId, areaId, slot, code, priceMinor }): Row => ({
          ...added,
          performance: eventId,
          state: random.pick(['paid', 'paid', 'cancelled']),
          tickets: [{ areaId, slot, code, priceMinor }],
        }),
      )
      return bring(window, 'import a later file', [...rows, ...random.pick([[], [added]])])
    },
  },
  {
    name: 'undo an import',
    writes: ['imports.takeBack'],
    notIn: 'chaos',
    weight: 0.2,
    can: hasImported,
    async run(window) {
      const { importId = '' } = window.random.pick(imported(window)).brought ?? {}
      const imports = await importsAt(window)
      await unchecked(window, 'undo an import', () => imports.takeBack(window.terminal.seller, { importId }))
    },
  },
  {
    ...stepOn(
      'an agency refunds',
      order => dueFromAgency(order).length,
      ({ terminal }, order, step) =>
        terminal.selling.paidByAgency(terminal.seller, { ...step, lostIn: order.operations }),
    ),
    writes: ['imports.agencyRefunded'],
    weight: 2,
  },
] satisfies ChaosOperation[]
