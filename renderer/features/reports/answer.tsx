import type { ReactNode } from 'react'
import { classes } from '../../ui/classes'

/** Wraps a page's figures. After a filter change, the stale figures are dimmed and cannot be clicked. */
export function Answer({ isOld, children }: { isOld: boolean; children: ReactNode }) {
  return (
    <div
      inert={isOld}
      className={classes(
        'contents print:space-y-3',
        isOld && '*:opacity-30 *:transition-opacity *:delay-150',
      )}
    >
      {children}
    </div>
  )
}
