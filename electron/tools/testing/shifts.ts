import { newId } from '#shared/base/ids'
import type { Closing } from '#shared/drawers/report'
import { type CashTotals, markOf } from '#shared/drawers/shift'
import type { ShiftMark } from '#shared/drawers/shift-mark'
import type { TestTerminal } from './terminal'

/** The user for operations that a cashier is not allowed to perform. */
export const manager = { username: 'manager', name: 'Manager', role: 'manager' } as const

/** Opens a shift on a headless terminal. */
export async function openShift(till: TestTerminal, drawer: number, floatMinor: number): Promise<ShiftMark> {
  await till.drawers.open(manager, { operationId: newId(), drawer, floatMinor })
  const { shift } = (await till.auditLog.latest()).sequences
  if (!shift) throw new Error(`Drawer ${drawer} is not in ${till.id}`)
  return markOf(shift)
}

export async function closeShift(
  { drawers }: TestTerminal,
  shift: ShiftMark,
  cash: CashTotals,
  rest: { restMinor?: number } = {},
): Promise<Closing> {
  await drawers.count(manager, { operationId: newId(), shift, counted: { cash } })
  return drawers.close(manager, { operationId: newId(), shift, ...rest })
}
