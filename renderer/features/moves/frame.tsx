import type { ReactNode } from 'react'
import { moveText } from '../../ui/text/later'
import { WidePage } from '../settings/parts/wide-page'

interface FrameProps {
  title: string
  /** Shown beside the title. */
  about?: string | undefined
  back: string
  actions?: ReactNode
  children: ReactNode
}

/** The frame for a move page. It fills the window, and its controls are not printed. */
export function Frame({ title, about, back, actions, children }: FrameProps) {
  return (
    <WidePage
      title={title}
      back={{ href: back, label: moveText.back }}
      about={<p className="pt-0.5 text-ink-soft">{about}</p>}
      actions={<div className="flex max-w-[45%] shrink-0 items-center gap-2 print:hidden">{actions}</div>}
    >
      {children}
    </WidePage>
  )
}
