import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { markOf, type Shift, safe, tillOf } from '#shared/drawers/shift'
import { mayCall } from '#shared/users/roles'
import { formatVersions } from '../../data/keyspace'
import { reaches } from '../../terminal/format-version'
import { carryOut } from './carry-out'
import { type CashBook, shiftIs } from './cash-book'
import type { DrawerDone } from './drawer-done'
import type { DrawerOperator, DrawerOptions } from './options'

/** Opens shifts, and moves their trays into and out of tills. */
export function createShifts(
  options: DrawerOptions,
): Service<'drawers', 'open' | 'putIn' | 'takeOut' | 'takeOver', DrawerOperator> {
  const { replica, terminalId, tell } = options
  const about = (shift: Shift) => ({ drawer: shift.drawer, detail: markOf(shift) })
  const maySell = ({ now }: CashBook, shift: Shift) =>
    shift.drawer !== safe && shift.state !== 'counting' && shift.day === now.today

  return {
    open: (by, { operationId, drawer: number, floatMinor }) =>
      carryOut<DrawerDone>(options, by, operationId, cash => {
        const drawer = cash.drawer(number)
        if (drawer.shift) throw shiftIs(drawer.shift)
        const shift = cash.openTray(drawer, floatMinor)
        cash.putIn(shift)
        const detail = { ...markOf(shift), floatMinor, currency: shift.currency }
        return {
          action: 'shift-opened',
          drawer: number,
          detail,
          result: { is: 'opened', shift, isHere: true },
        }
      }).then(tell),

    putIn: (by, step) =>
      carryOut<DrawerDone>(options, by, step.operationId, cash => {
        const shift = cash.shift(step.shift)
        if (shift.day !== cash.now.today)
          throw new Refusal('SHIFT_IS', { drawer: shift.drawer, state: 'over' })
        if (!maySell(cash, shift) || (tillOf(shift) ?? terminalId) !== terminalId) throw shiftIs(shift)
        cash.putIn(shift)
        return { action: 'drawer-put-in', ...about(shift), result: { is: 'put-in', shift, isHere: true } }
      }).then(tell),

    takeOut: (by, step) =>
      carryOut<DrawerDone>(options, by, step.operationId, cash => {
        const shift = cash.shift(step.shift)
        if (shift.drawer === safe || (shift.state === 'counting' && step.to === 'paused'))
          throw shiftIs(shift)
        const isHere = tillOf(shift) === terminalId
        requireReach(by, shift, terminalId)
        cash.takeOut(shift, step.to)
        const detail = { ...markOf(shift), to: step.to }
        return {
          action: 'drawer-taken-out',
          ...about(shift),
          detail,
          result: { is: 'taken-out', shift, isHere },
        }
      }).then(tell),

    takeOver: (by, step) =>
      carryOut<DrawerDone | undefined>(options, by, step.operationId, cash => {
        const shift = cash.shift(step.shift)
        const detail = { ...markOf(shift), from: shift.cashier }
        if (shift.cashier !== by.username && reaches(replica.state, formatVersions.changes))
          shift.openedBy ??= shift.cashier
        shift.cashier = by.username
        const sells = maySell(cash, shift)
        if (sells) cash.putIn(shift)
        else if (shift.drawer !== safe) cash.takeOut(shift, 'counting')
        const result = sells ? { is: 'put-in' as const, shift, isHere: true } : undefined
        return { action: 'shift-taken-over', ...about(shift), detail, result }
      }).then(tell),
  }
}

/** Only a manager is allowed to handle the safe, or a tray that is in another till. @throws Refusal `FORBIDDEN`, `SHIFT_IS` */
export function requireReach(by: DrawerOperator, shift: Shift, terminalId: string): void {
  if (mayCall('manager', by.role)) return
  if (shift.drawer === safe) throw new Refusal('FORBIDDEN', { needs: 'manager' })
  if ((tillOf(shift) ?? terminalId) !== terminalId) throw shiftIs(shift)
}
