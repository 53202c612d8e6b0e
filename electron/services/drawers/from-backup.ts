import { tillName } from '#shared/backups/awaited'
import { type Shift, safe } from '#shared/drawers/shift'
import { absentTills } from '../../terminal/absent-tills'
import type { Uses } from '../../terminal/uses'

/** Marks a shift that was open in a restored backup, if an absent till might have continued or closed the shift since. */
export function markedIfRestored(options: Uses<'replica' | 'terminalId'>, shift: Shift): Shift {
  const tills = absentTills(options).filter(
    ({ terminalId, isDue, gap }) =>
      // No shift can open until the last numbers have been entered from printed documents, so any open shift is from the
      // backup.
      (isDue || shift.number <= (gap?.lastShift ?? 0)) &&
      (shift.drawer === safe || shift.stints.some(stint => stint.terminalId === terminalId)),
  )
  return tills.length > 0 ? { ...shift, restoredWithout: tills.map(tillName) } : shift
}
