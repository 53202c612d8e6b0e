import { RefreshCw } from 'lucide-react'
import type { ReactNode } from 'react'
import type { ReportPage } from '#shared/reports/contract'
import { useTerminal, useTimeZone } from '../../stores/terminal'
import { Button, IconButton } from '../../ui/button'
import { Dot } from '../../ui/chip'
import { clockTime, dayAndYear } from '../../ui/dates'
import { Spinner } from '../../ui/spinner'
import { reportsText } from '../../ui/text/later'
import { useRunningFoot } from '../../ui/use-printing'
import { useLive } from './use-reports'

interface ReportHeadProps {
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

const text = reportsText.stamp

/** Shows when the page's figures were loaded and whether they update automatically. Printouts also show the venue and date. */
export function Stamp(props: { page: ReportPage | undefined; isWaiting: boolean; onAgain(): void }) {
  const { isWaiting, onAgain } = props
  const page = isWaiting ? undefined : props.page
  const timeZone = useTimeZone()
  const venue = useTerminal(state => state.welcome?.venueName)
  const isLive = useLive(state => state.isLive)
  return (
    <div className="flex shrink-0 items-center gap-2">
      {page && (
        <p className="hidden text-meta print:block">
          {[venue, dayAndYear(page.at, timeZone)].filter(Boolean).join(' · ')}
        </p>
      )}
      {page && (
        <p title={text.hint} className="figures whitespace-nowrap text-ink-faint text-meta">
          {text.asOf} <time dateTime={page.at}>{clockTime(page.at, timeZone)}</time>
        </p>
      )}
      {isWaiting && (
        <p className="flex items-center gap-1.5 whitespace-nowrap text-ink-faint text-meta">
          <Spinner size={14} />
          {text.waiting}
        </p>
      )}
      <IconButton label={text.again} onClick={onAgain} className="-mr-1 print:hidden">
        <RefreshCw size={14} aria-hidden />
      </IconButton>
      <Button
        aria-pressed={isLive}
        title={text.liveHint}
        icon={<Dot tone={isLive ? 'ok' : 'neutral'} />}
        onClick={() => useLive.setState({ isLive: !isLive })}
        className={isLive ? 'print:hidden' : 'text-ink-faint print:hidden'}
      >
        {text.live}
      </Button>
    </div>
  )
}
