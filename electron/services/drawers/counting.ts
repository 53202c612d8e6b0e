import { type CancellationLoss, lossesAt } from '#shared/cancelling/called-off'
import { cardDeviceOf } from '#shared/cards/card-device'
import { refundByHandOf } from '#shared/cards/refund-by-hand'
import { Refusal } from '#shared/contract/refusals'
import type { Input, Service } from '#shared/contract/service'
import { causesOf } from '#shared/drawers/causes'
import type { CountResult, Interim, ToCount } from '#shared/drawers/contract'
import { amountOf } from '#shared/drawers/figures'
import { ownMethodCounts } from '#shared/drawers/own-method-counts'
import { blinded, differenceMinor, reportOf } from '#shared/drawers/report'
import { type Count, isSameShift, markOf, type Shift, safe, tillOf, tillsOf } from '#shared/drawers/shift'
import type { ShiftMark } from '#shared/drawers/shift-mark'
import type { Order, Payment } from '#shared/orders/order'
import { dueBackMinor, nameOn, openCard } from '#shared/orders/order-rules'
import { mayCall } from '#shared/users/roles'
import { drawerKey, keyspace } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import { found } from '../../terminal/edit-record'
import { dayAt } from '../../terminal/venue-day'
import { type Orders, readOrders } from '../orders'
import { activityOf } from './activity'
import { cardsByTill, withCardsExpected } from './card-totals'
import { carryOut } from './carry-out'
import { markedIfRestored } from './from-backup'
import { labelsOf } from './labels'
import { readLooseCash, readPostedOutside } from './loose-cash'
import { cashCauses, missingFrom } from './lost-money'
import type { DrawerOperator, DrawerOptions } from './options'
import { mayOweMoney, readRecords } from './records'
import { requireReach } from './shifts'

export interface Counting
  extends Service<'drawers', 'interim' | 'toCount' | 'activity' | 'spotCount', DrawerOperator> {
  /** @param typed when the count was entered, if earlier than now */
  record(
    by: DrawerOperator,
    step: Input<'drawers', 'count'>,
    typed?: Pick<Count, 'at' | 'wasProvisional'>,
  ): Promise<void>
  /** The expected contents of a counted shift, and possible causes of a discrepancy. */
  compare(shift: ShiftMark): Promise<CountResult>
}

const isDue = ({ refunds }: CancellationLoss) => refunds.some(({ status }) => status === 'due')

export function createCounting(options: DrawerOptions & { orders: Orders }): Counting {
  const { connection, replica, auditLog, terminalId, clock, orders } = options

  /** @throws Refusal `SHIFT_IS` if the shift is closed */
  async function added({ drawer, number }: ShiftMark) {
    const key = drawerKey(drawer)
    const { kvs, revision } = await connection.range(key, `${key}\0`)
    const shift = kvs.map(keyspace.drawer.read)[0]?.shift
    if (shift?.number !== number) throw new Refusal('SHIFT_IS', { drawer, state: 'closed' })
    const records = await readRecords(connection, shift, revision)
    const report = reportOf(shift, records)
    const interim: Interim = {
      shift: markedIfRestored(options, shift),
      report,
      labels: labelsOf(replica.state, report),
      at: instantOf(clock),
    }
    return { records, interim }
  }

  /** The day's last shift at a till includes a count of the till's card machine, unless the machine is integrated. */
  async function machinesOf(shift: Shift): Promise<string[]> {
    const { drawers, terminals } = replica.state
    const sellingOn = [...drawers.values()].flatMap(({ shift: other }) =>
      other && other.number !== shift.number && other.day === shift.day ? [tillOf(other)] : [],
    )
    const apart = tillsOf(shift).filter(
      till => !sellingOn.includes(till) && cardDeviceOf(terminals.get(till)) === 'manual',
    )
    const cards = apart.length > 0 ? await cardsByTill(options, shift) : undefined
    return apart.filter(till => cards?.has(till))
  }

  async function unfinished(order: Order, amountMinor: number) {
    const { orderId, number, currency, buyer } = order
    const name = nameOn(order) ?? (buyer && (await orders.buyerNamed(buyer))?.name)
    return amountMinor > 0 ? { orderId, number, name, currency, amountMinor } : []
  }

  /** A payment that began in another shift is left to that shift's count, unless that shift is closed. */
  async function openPaymentsAt(till: string, shift: Shift): Promise<ToCount['openPayments']> {
    const sequences = await connection.get(keyspace.ledger.key(till))
    const asked = (sequences && keyspace.ledger.read(sequences).asked) ?? []
    const rows = (await readOrders(connection, asked)).map(({ order }) => {
      const [card, begun = shift] = [openCard(order), (order.steps?.at(-1) ?? order).shift]
      const isClosed = !isSameShift(begun, replica.state.drawers.get(drawerKey(begun.drawer))?.shift)
      const isOwn = card?.askedAt === till && (isClosed || isSameShift(begun, shift))
      return isOwn ? unfinished(order, card.amountMinor) : []
    })
    return (await Promise.all(rows)).flat()
  }

  /** Includes refunds made at the shift's tills without a tray, such as during a break, which no other count shows. */
  function dueToCardsMinor(order: Order, shift: Shift): number {
    const isOwn = ({ shift: mark, at }: Pick<Payment, 'shift' | 'at'>, till = '') =>
      mark
        ? isSameShift(mark, shift)
        : tillsOf(shift).includes(till) && dayAt(replica.state, Date.parse(at)) >= shift.day
    const steps = order.steps?.filter(step => isOwn(step, step.terminalId)) ?? []
    const charges = order.payments.filter(
      paid => paid.method === 'card' && !paid.stripe && isOwn(paid, paid.askedAt),
    )
    const refunds = steps.flatMap(step => refundByHandOf(order, step.operationId) ?? [])
    return dueBackMinor({ payments: charges, refunds: [] }) + amountOf(refunds)
  }

  return {
    async interim(by, { operationId, shift: mark }) {
      const { interim } = await added(mark)
      const { shift, report } = interim
      requireReach(by, shift, terminalId)
      const isBlind = !mayCall('manager', by.role) && shift.counts.length === 0
      const entry = { actor: by.username, subject: drawerKey(mark.drawer), detail: markOf(shift) }
      await auditLog.administer({
        operationId,
        compare: [],
        success: [],
        entry: { ...entry, action: 'x-report' },
      })
      return {
        ...interim,
        shift: await withCardsExpected(options, shift),
        report: isBlind ? blinded(report) : report,
      }
    },

    async activity({ shift: mark, aboutToPayMinor }) {
      if (mark.drawer === safe) throw new Refusal('NOT_FOUND', { what: 'tray', id: String(safe) })
      const { records, interim } = await added(mark)
      return activityOf(connection, interim, records, aboutToPayMinor)
    },

    async spotCount(by, { operationId, shift: mark, cashMinor }) {
      const made = await carryOut(options, by, operationId, async (cash, revision) => {
        const shift = cash.shift(mark)
        requireReach(by, shift, terminalId)
        const [own] = reportOf(shift, await readRecords(connection, shift, revision)).sections
        const count = {
          at: cash.now.at,
          by: by.username,
          cashMinor,
          differenceMinor: cashMinor - (own?.expectedMinor ?? 0),
        }
        shift.spotCounts = [...(shift.spotCounts ?? []), count]
        const detail = { ...markOf(shift), cash: { [shift.currency]: cashMinor } }
        return { action: 'drawer-spot-counted', drawer: shift.drawer, detail, result: count }
      })
      return made ?? found((await added(mark)).interim.shift.spotCounts?.at(-1), 'shift', String(mark.number))
    },

    async toCount({ shift: mark }) {
      const { records, interim } = await added(mark)
      const { shift, report } = interim
      const outside = (await readPostedOutside(connection, shift)).filter(mayOweMoney)
      const owing = await readOrders(connection, [
        ...records.mayOwe,
        ...outside.map(({ orderId }) => orderId),
      ])
      const refunds = owing.map(({ order }) => unfinished(order, dueToCardsMinor(order, shift)))
      const openRefunds = (await Promise.all(refunds)).flat()
      const calledOff = [...replica.state.inventories.values()]
        .flatMap(({ event }) => (event?.value.cancellation || event?.value.postponement ? event.value : []))
        .filter(event => owing.some(({ order }) => lossesAt(order, event).some(isDue)))
        .map(({ eventId, name, start }) => ({ eventId, name, start }))
      const withCash = report.sections.filter(
        section => section.currency === shift.currency || section.expectedMinor !== 0,
      )
      const ownMethods = report.sections
        .flatMap(section => ownMethodCounts(shift, section))
        .map(({ method, methodName, currency }) => ({ method, methodName, currency }))
      return {
        currencies: withCash.map(({ currency }) => currency),
        hasVouchers: report.sections.some(({ vouchers }) => vouchers > 0),
        ...(ownMethods.length > 0 && { ownMethods }),
        cardMachines: await machinesOf(shift),
        openPayments: (await Promise.all(tillsOf(shift).map(till => openPaymentsAt(till, shift)))).flat(),
        ...(openRefunds.length > 0 && { openRefunds }),
        ...(calledOff.length > 0 && { calledOff }),
      }
    },

    record: (by, { operationId, shift: mark, counted }, typed) =>
      carryOut(options, by, operationId, async cash => {
        const shift = cash.shift(mark)
        requireReach(by, shift, terminalId)
        cash.takeOut(shift, 'counting')
        // Anyone's cash movement opens the safe's shift automatically, so the person who counts the safe takes
        // responsibility for it.
        if (shift.drawer === safe) shift.cashier = by.username
        shift.counts.push({ ...counted, cardsExpected: {}, at: cash.now.at, by: by.username, ...typed })
        shift.counts = (await withCardsExpected(options, shift)).counts
        const detail = { ...markOf(shift), cash: counted.cash }
        return { action: 'drawer-counted', drawer: shift.drawer, detail, result: undefined }
      }),

    async compare(mark) {
      const { records, interim } = await added(mark)
      const shift = await withCardsExpected(options, interim.shift)
      const loose = await readLooseCash(connection, shift)
      const missing = await missingFrom(options, mark.number)
      const causes = interim.report.sections.map(section => {
        const { currency } = section
        const difference = {
          differenceMinor: differenceMinor(shift, section),
          currency,
          shift: mark.number,
        }
        const likely = causesOf(difference, records, loose, cashCauses(missing, currency))
        // If records are missing after a restore, a sale or banknote of the same amount is just a coincidence.
        return [currency, shift.restoredWithout ? likely.filter(cause => 'amountMinor' in cause) : likely]
      })
      return { ...interim, shift, is: 'counted', causes: Object.fromEntries(causes) }
    },
  }
}
