import type { ReactNode, RefObject } from 'react'
import { classes } from '../../../ui/classes'

/** The frame around a card payment's messages. It replaces the payment panel. */
export function CardFrame(props: {
  root?: RefObject<HTMLElement | null>
  tone?: 'warn'
  icon: ReactNode
  title: string
  why: string
  children: ReactNode
}) {
  const { root, tone, icon, title, why, children } = props
  return (
    <section
      ref={root}
      role={tone ? 'alert' : 'status'}
      aria-label={title}
      className="grid grid-cols-1 gap-1.5"
    >
      <header
        className={classes(
          'flex gap-2.5 rounded-control border px-3 py-2',
          tone ? 'border-warn-line bg-warn-soft' : 'border-accent-line bg-accent-soft',
        )}
      >
        <span className="mt-0.5 shrink-0">{icon}</span>
        <div className="min-w-0">
          <h3 className="text-label">{title}</h3>
          <p className="text-ink-soft text-meta">{why}</p>
        </div>
      </header>
      {children}
    </section>
  )
}
