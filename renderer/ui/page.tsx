import type { ReactNode } from 'react'

export interface PageProps {
  title: string
  /** The page's purpose, in one line. */
  intro?: string | undefined
  /** Shown before the title, for a back link. */
  before?: ReactNode
  /** Shown at the right of the header. */
  actions?: ReactNode
  children: ReactNode
}

/** A page shown beside a navigation menu. It has a header, and its panels fill the remaining space. */
export function Page({ title, intro, before, actions, children }: PageProps) {
  return (
    <div className="flex min-h-0 min-w-0 flex-col gap-3 p-4">
      <header className="flex min-h-8 shrink-0 items-center gap-2.5">
        {before}
        <h1 className="min-w-0 truncate text-title">{title}</h1>
        <p className="min-w-0 grow basis-0 truncate pt-1 text-ink-faint text-meta">{intro}</p>
        {actions}
      </header>
      {children}
    </div>
  )
}
