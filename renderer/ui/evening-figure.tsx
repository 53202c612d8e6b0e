import type { ReactNode } from 'react'
import { classes } from './classes'
import { count } from './text'

interface EveningFigureProps {
  /** Absent while it is not known, or where there is nothing to count. */
  value?: number | undefined
  /** Somebody should act now. */
  isDue?: boolean | undefined
  /** What follows the figure: the next thing to do, in a few words. */
  children?: ReactNode
}

/** What a topic says of a performance on Tonight. */
export function EveningFigure({ value, isDue, children }: EveningFigureProps) {
  return (
    <span className="flex items-center gap-3">
      <span className="figures min-w-10 shrink-0 text-right text-panel">
        {value !== undefined && count(value)}
      </span>{' '}
      <span className={classes('text-meta', isDue ? 'font-[550] text-warn' : 'text-ink-soft')}>
        {children}
      </span>
    </span>
  )
}
