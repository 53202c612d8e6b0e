import { createContext, type ReactNode } from 'react'
import { classes } from './classes'

export interface CardProps {
  title?: string
  /** Makes the title a button. */
  onTitle?: () => void
  /** Shown to the right of the title. */
  aside?: ReactNode
  children: ReactNode
  className?: string
}

/** The title of the enclosing card. */
export const CardTitle = createContext<string | undefined>(undefined)

/** A bordered panel. With a title, it is a region that screen readers can jump to. */
export function Card({ title, onTitle, aside, children, className }: CardProps) {
  return (
    <section
      aria-label={title}
      className={classes('flex flex-col rounded-card border border-line bg-surface shadow-raised', className)}
    >
      {title && (
        <header className="flex min-h-11 shrink-0 items-center justify-between gap-3 border-line border-b px-4">
          <h2 className="text-panel">
            {onTitle ? (
              <button type="button" className="min-h-10 text-left hover:text-accent" onClick={onTitle}>
                {title}
              </button>
            ) : (
              title
            )}
          </h2>
          {aside}
        </header>
      )}
      <CardTitle value={title}>{children}</CardTitle>
    </section>
  )
}
