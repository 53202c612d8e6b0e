import type { ReactNode } from 'react'
import { BackLink } from './back-link'

interface WidePageProps {
  title: string
  /** Shown beside the title. */
  about: ReactNode
  back: { href: string; label: string }
  actions: ReactNode
  children: ReactNode
}

/** A full-window page with a one-line header. */
export function WidePage({ title, about, back, actions, children }: WidePageProps) {
  return (
    <div data-whole-width className="flex min-h-0 min-w-0 flex-col print:block">
      <header className="flex h-12 shrink-0 items-center gap-1.5 border-line border-b bg-surface px-4 print:border-0 print:px-0">
        <BackLink {...back} />
        <h1 dir="auto" title={title} className="min-w-12 truncate text-title">
          {title}
        </h1>
        <div className="flex grow items-center gap-2 whitespace-nowrap px-1">{about}</div>
        {actions}
      </header>
      {children}
    </div>
  )
}
