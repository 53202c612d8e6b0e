import type { ReactNode } from 'react'
import { useTerminal } from '../../stores/terminal'
import { useRunningFoot } from '../../ui/use-printing'

export interface ReportHeadProps {
  title: string
  /** Explains what the amounts include or exclude. */
  about: string
  /** The period covered. Shown on printouts, which omit the filter. */
  when: string
  children?: ReactNode
}

/** A page's heading and its action buttons. */
export function ReportHead({ title, about, when, children }: ReportHeadProps) {
  const venue = useTerminal(state => state.welcome?.venueName)
  useRunningFoot([venue, title, when].filter(Boolean).join(' · '))
  return (
    <header className="flex min-h-10 shrink-0 items-start gap-3 print:mb-4">
      <div className="min-w-0 grow">
        <h1 className="truncate text-title print:whitespace-normal">{title}</h1>
        <p className="hidden text-label print:block">{when}</p>
        <p className="line-clamp-2 text-ink-faint text-meta print:line-clamp-none" title={about}>
          {about}
        </p>
      </div>
      {children}
    </header>
  )
}
