import { tillName } from '#shared/backups/awaited'
import { type Shift, safe } from '#shared/drawers/shift'
import { absentTills } from '../../terminal/absent-tills'
import type { Uses } from '../../terminal/uses'

/** Marks a shift that was open in a restored backup, if an absent till may have gone on with it or closed it. */
export function markedIfRestored(options: Uses<'replica' | 'terminalId'>, shift: Shift): Shift {
  const tills = absentTills(options).filter(
    ({ terminalId, isDue, gap }) =>
      // No shift begins while the numbers on paper are due.
      (isDue || shift.number <= (gap?.lastShift ?? 0)) &&
      (shift.drawer === safe || shift.stints.some(stint => stint.terminalId === terminalId)),
  )
  return tills.length > 0 ? { ...shift, restoredWithout: tills.map(tillName) } : shift
}
