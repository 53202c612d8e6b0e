import { RefreshCw } from 'lucide-react'
import type { ReportPage } from '#shared/reports/contract'
import { useTerminal, useTimeZone } from '../../stores/terminal'
import { Button, IconButton } from '../../ui/button'
import { Dot } from '../../ui/chip'
import { clockTime, dayAndYear } from '../../ui/dates'
import { Spinner } from '../../ui/spinner'
import { reportsText } from '../../ui/text/later'
import { useLive } from './use-reports'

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
