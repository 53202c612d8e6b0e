import type { Shift } from '#shared/drawers/shift'
import { Callout } from '../../ui/banner'
import { drawerPaperText, leftOpenText } from '../../ui/text/later'

/** Explains why the figures of a shift restored from a backup may not match its drawer. */
export function FromBackupNote({ shift: { restoredWithout } }: { shift: Shift }) {
  if (!restoredWithout) return null
  const [title, ...more] = drawerPaperText.remarks.fromBackup(restoredWithout)
  return (
    <Callout tone="warn" title={title}>
      {more.join(' ')} {leftOpenText.shiftAdvice}
    </Callout>
  )
}
