import type { ReactNode } from 'react'
import { classes } from '../../ui/classes'

/** A page's figures. While they are stale after a filter change, they are dimmed and not clickable. */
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
