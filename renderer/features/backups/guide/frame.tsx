import { type ReactNode, useEffect, useRef } from 'react'
import { setRestoreGuide } from '../../../stores/restore-guide'
import { Button } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { restoreText as text } from '../../../ui/text/later'

const stages = ['choose', 'preview', 'progress', 'result'] as const

/** The frame around each stage. Its heading takes the focus, so that a key meant for the previous stage cannot press a button. */
export function Frame({ stage, children }: { stage: (typeof stages)[number]; children: ReactNode }) {
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current?.focus(), [])
  return (
    <main className="h-full overflow-y-auto p-6">
      <div className="mx-auto grid w-full max-w-260 grid-cols-1 gap-4">
        <header className="flex items-center justify-between gap-4">
          <h1
            ref={heading}
            tabIndex={-1}
            className="font-bold text-[28px] leading-9 tracking-[-0.02em] outline-none"
          >
            {text.title}
          </h1>
          {stage !== 'result' && (
            <Button onClick={() => setRestoreGuide(null)}>
              {stage === 'progress' ? text.hide : text.keep}
            </Button>
          )}
        </header>
        <ol className="grid grid-cols-4 gap-2">
          {stages.map((one, at) => (
            <li
              key={one}
              aria-current={one === stage ? 'step' : undefined}
              className={classes(
                'border-t-4 pt-1.5',
                at <= stages.indexOf(stage) ? 'border-accent' : 'border-line',
                one === stage ? 'font-semibold' : 'text-ink-soft',
              )}
            >
              {at + 1}. {text.stages[one]}
            </li>
          ))}
        </ol>
        {children}
      </div>
    </main>
  )
}
