import { createContext, type ReactNode, use, useLayoutEffect } from 'react'
import { classes } from './classes'
import { count } from './text'

interface EveningFigureProps {
  /** Absent while unknown, or if there is nothing to count. */
  value?: number | undefined
  /** Whether action is needed now. */
  isDue?: boolean | undefined
  /** Shown after the figure: the next thing to do, in a few words. */
  children?: ReactNode
}

/** The path of the row that contains the figure. */
export const EveningRow = createContext('')

const dueRows = new Set<string>()

/** Whether the row that links to this path is currently amber. */
export const isRowDue = (path: string): boolean => dueRows.has(path)

/** On the Front of house screen, the figure that summarises one topic for a performance. */
export function EveningFigure({ value, isDue, children }: EveningFigureProps) {
  const row = use(EveningRow)
  useLayoutEffect(() => {
    if (!isDue) return
    dueRows.add(row)
    return () => void dueRows.delete(row)
  }, [isDue, row])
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
