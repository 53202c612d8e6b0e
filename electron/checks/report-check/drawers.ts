import type { Movement } from '#shared/drawers/movement'
import type { Closing } from '#shared/drawers/report'
import type { Drawer } from '#shared/drawers/shift'
import type { ShiftMark } from '#shared/drawers/shift-mark'
import type { Order } from '#shared/orders/order'
import { moneyEntries } from './money'

/*
 * The report check's independent cash book. It reads no postings. Instead, it uses the orders' shift marks and the
 * movements to derive each Z report and the transfers between each tray and the safe.
 */

export interface Cash {
  orders: readonly Order[]
  movements: readonly Movement[]
  closings: readonly Closing[]
  drawers: readonly Drawer[]
}

/** A figure as stated in the Z report or shift, and the same figure as calculated from the orders and movements. */
export interface CashFigure {
  currency: string
  report: 'z-report' | 'drawer'
  row: string
  column: string
  says: number
  right: number
}

type AddCashFigure = (
  side: 'says' | 'right',
  figure: Omit<CashFigure, 'says' | 'right'>,
  minor: number,
) => void

export function cashFigures(cash: Cash): CashFigure[] {
  const figures = new Map<string, CashFigure>()
  const add: AddCashFigure = (side, figure, minor) => {
    const name = [figure.currency, figure.row, figure.column].join('\t')
    const both = figures.get(name) ?? { ...figure, says: 0, right: 0 }
    both[side] += minor
    figures.set(name, both)
  }
  addZReports(cash, add)
  addFloats(cash, add)
  return [...figures.values()]
}

/** Each closed shift's totals by payment method, and the cash that its drawer should hold. */
function addZReports({ orders, movements, closings }: Cash, add: AddCashFigure): void {
  const rows = new Map(closings.map(({ shift, z }) => [shift.number, `Z ${z}`]))
  const book = (
    side: 'says' | 'right',
    shift: ShiftMark | undefined,
    currency: string,
    column: string,
    minor: number,
  ) => {
    const row = shift && rows.get(shift.number)
    if (row) add(side, { report: 'z-report', currency, row, column }, minor)
  }
  for (const { shift, report } of closings) {
    for (const [currency, minor] of Object.entries(shift.float))
      book('right', shift, currency, 'expected', minor)
    for (const { currency, money, expectedMinor = 0 } of report.sections) {
      book('says', shift, currency, 'expected', expectedMinor)
      for (const { method, amountMinor } of money) book('says', shift, currency, method, amountMinor)
    }
  }
  for (const order of orders)
    for (const { shift, method, minor } of moneyEntries(order)) {
      // A donated refund moves no money.
      if (method !== 'donation') book('right', shift, order.currency, method, minor)
      if (method === 'cash') book('right', shift, order.currency, 'expected', minor)
    }
  for (const { from, to, currency, amountMinor } of movements) {
    book('right', from, currency, 'expected', -amountMinor)
    book('right', to, currency, 'expected', amountMinor)
  }
}

/**
 * Checks two things for each drawer and day. First, each float equals the cash left in the drawer plus any cash added
 * from the safe. Second, the counted cash either stayed in the drawer or went to the safe.
 */
function addFloats({ movements, closings, drawers }: Cash, add: AddCashFigure): void {
  const book = (
    side: 'says' | 'right',
    { drawer, day }: Pick<ShiftMark, 'drawer' | 'day'>,
    column: string,
    sums: Record<string, number> = {},
  ) => {
    for (const [currency, minor] of Object.entries(sums))
      add(side, { report: 'drawer', currency, row: `${drawer} on ${day}`, column }, minor)
  }
  const rests = new Map<number, Closing['rest']>()
  const position = ({ z, rebuiltAfterZ = z }: Closing) => rebuiltAfterZ
  const shifts = [
    ...closings.toSorted((a, b) => position(a) - position(b) || a.revision - b.revision),
    ...drawers,
  ]
  for (const { shift, rest } of shifts) {
    if (!shift) continue
    book('says', shift, 'float', shift.float)
    book('right', shift, 'float', rests.get(shift.drawer))
    rests.set(shift.drawer, rest)
  }
  for (const { shift, rest } of closings) {
    book('says', shift, 'counted', shift.counts.at(-1)?.cash)
    book('right', shift, 'counted', rest)
  }
  for (const movement of movements) {
    const { kind, currency, amountMinor, from } = movement
    if (kind === 'float') book('right', movement, 'float', { [currency]: from ? amountMinor : -amountMinor })
    if (kind === 'takings') book('right', movement, 'counted', { [currency]: amountMinor })
  }
}
