import { Check, LoaderCircle } from 'lucide-react'
import type { ReactNode } from 'react'
import { useAsking } from '../../../sale/page-till'
import { useTimeZone } from '../../../stores/terminal'
import { classes } from '../../../ui/classes'
import { clockTime } from '../../../ui/dates'
import { counterText } from '../../../ui/text'
import { useNow } from '../../../ui/use-now'

const tones = {
  warn: { line: 'border-warn-line', head: 'bg-warn-soft', icon: 'text-warn' },
  danger: { line: 'border-danger-line', head: 'bg-danger-soft', icon: 'text-danger' },
}

/** The frame around a message about a lost response. */
export function LostCard(props: {
  tone: keyof typeof tones
  icon: ReactNode
  title: string
  why: string
  children: ReactNode
}) {
  const { tone, icon, title, why, children } = props
  const look = tones[tone]
  return (
    <section
      role={tone === 'danger' ? 'alert' : 'status'}
      aria-label={title}
      className={classes('overflow-hidden rounded-card border shadow-raised', look.line)}
    >
      <header className={classes('flex gap-2.5 px-3 py-2', look.head)}>
        <span className={classes('mt-0.5', look.icon)}>{icon}</span>
        <div>
          <h2 className="text-label">{title}</h2>
          <p className="text-ink-soft text-meta">{why}</p>
        </div>
      </header>
      {children}
    </section>
  )
}

/** Shows when the call with this id was sent, and how the attempts to find out its outcome are going. */
export function Questions({ id, sentAt }: { id: string; sentAt: number }) {
  const { tries = 1, nextTryAt, why } = useAsking(id) ?? {}
  const timeZone = useTimeZone()
  const now = useNow(1_000)
  const seconds = nextTryAt === undefined ? undefined : Math.max(0, Math.ceil((nextTryAt - now) / 1_000))
  return (
    <>
      <ol className="grid gap-1.5 border-line border-b px-3 py-2">
        <li className="flex items-center gap-2">
          <Check size={16} aria-hidden className="text-ok" />
          {counterText.checkingSteps.sent}
          <span className="ml-auto text-ink-faint text-meta">{clockTime(sentAt, timeZone)}</span>
        </li>
        <li className="flex items-center gap-2 text-label">
          <LoaderCircle
            size={16}
            aria-hidden
            className="animate-turn text-warn-fill motion-reduce:animate-none"
          />
          {counterText.checkingSteps.waiting}
          <span className="ml-auto text-ink-faint text-meta">
            {seconds === undefined ? counterText.tries(tries) : counterText.nextTry(tries, seconds)}
          </span>
        </li>
      </ol>
      {why && <p className="border-line border-b px-3 py-2">{why}</p>}
    </>
  )
}
