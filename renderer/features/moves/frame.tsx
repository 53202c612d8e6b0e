import type { ReactNode } from 'react'
import { moveText } from '../../ui/text/later'
import { BackLink } from '../settings/parts/back-link'

interface FrameProps {
  title: string
  /** Shown beside the title. */
  about?: string | undefined
  back: string
  actions?: ReactNode
  children: ReactNode
}

/** A page of a move. It takes the whole window, and prints without its controls. */
export function Frame({ title, about, back, actions, children }: FrameProps) {
  return (
    <div data-whole-width className="flex min-h-0 min-w-0 flex-col print:block">
      <header className="flex h-12 shrink-0 items-center gap-2.5 border-line border-b bg-surface px-4 print:border-0 print:px-0">
        <BackLink href={back} label={moveText.back} />
        <h1 dir="auto" title={title} className="min-w-12 truncate text-title">
          {title}
        </h1>
        <p className="shrink-0 grow pt-0.5 text-ink-soft">{about}</p>
        <div className="flex max-w-[45%] shrink-0 items-center gap-2 print:hidden">{actions}</div>
      </header>
      {children}
    </div>
  )
}
