import { Crown } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { useTimeZone } from '../../../stores/terminal'
import { Card } from '../../../ui/card'
import { Chip } from '../../../ui/chip'
import { classes } from '../../../ui/classes'
import { clockTime, timeOfDay } from '../../../ui/dates'
import { floatingLook } from '../../../ui/floating-look'
import { Sparkline } from '../../../ui/sparkline'
import { count, duration } from '../../../ui/text'
import { healthText } from '../../../ui/text/later'
import { axisTop, type Period } from './periods'

const text = healthText.history

export type Minutes = keyof typeof text.ranges

interface HistoryCardProps {
  periods: readonly Period[]
  minutes: Minutes
  onMinutes(minutes: Minutes): void
}

/** Charts write latency above sales on one time axis, and marks leader changes and outages across both. */
export function HistoryCard({ periods, minutes, onMinutes }: HistoryCardProps) {
  const timeZone = useTimeZone()
  const [latencies, sales] = [periods.map(({ writeMs }) => writeMs), periods.map(period => period.sales)]
  const [topMs, topSales] = [axisTop(latencies), axisTop(sales)]
  const ranges = (
    <span className="flex gap-1.5">
      {([10, 60] as const).map(range => (
        <Chip key={range} pressed={range === minutes} onClick={() => onMinutes(range)}>
          {text.ranges[range]}
        </Chip>
      ))}
    </span>
  )
  return (
    <Card title={text.title} aside={ranges} className="relative">
      <div aria-hidden className="px-4 pt-3 pb-2 text-ink-faint text-key">
        <div className="relative ml-12">
          <Panel name={text.latency} top={duration(topMs)}>
            <Sparkline values={latencies} top={topMs} className="h-18 w-full" />
          </Panel>
          <Panel name={text.salesPer[minutes]} top={count(topSales)}>
            {periods.map(({ id, sales }) => (
              <span key={id} className="flex flex-1 items-end pr-px">
                <span className="grow bg-ok-fill" style={{ height: `${(100 * sales) / topSales}%` }} />
              </span>
            ))}
          </Panel>
          <Marks periods={periods} />
        </div>
        <p className="figures relative mt-1 ml-12 grid h-4 grid-cols-5">
          {periods
            .filter((_, index) => index % 12 === 0)
            .map(({ id, startMs }) => (
              <span key={id}>{timeOfDay(startMs, timeZone)}</span>
            ))}
          <span className="absolute right-0">{text.now}</span>
        </p>
        <p className="flex items-center justify-end gap-1 pt-1">
          <Crown size={12} className="text-warn" /> {text.leaderChange}
          <span className="ml-2 size-2.5 bg-danger-fill/35" /> {text.outage}
        </p>
      </div>
      <PeriodTable periods={periods} />
    </Card>
  )
}

function Panel({ name, top, children }: { name: string; top: string; children: ReactNode }) {
  return (
    <>
      <p className="pt-2 text-ink-soft text-meta">{name}</p>
      <div className="relative flex min-h-10 border-line border-y border-b-line-strong">
        <span className="figures -top-2 absolute right-full whitespace-nowrap pr-1.5">{top}</span>
        <span className="figures -bottom-2 absolute right-full pr-1.5">0</span>
        {children}
      </div>
    </>
  )
}

const latencyIn = ({ writeMs }: Period) => (writeMs === undefined ? text.noWrite : duration(writeMs))

const eventsIn = ({ isOutage, newLeaders }: Period): string =>
  [...(isOutage ? [text.outage] : []), ...newLeaders.map(text.newLeader)].join('. ')

/** Covers both panels with one column per period, which holds its marks and its tooltip. */
function Marks({ periods }: Pick<HistoryCardProps, 'periods'>) {
  const timeZone = useTimeZone()
  const [pointedId, setPointedId] = useState<number>()
  return (
    <div className="absolute inset-0 flex" onPointerLeave={() => setPointedId(undefined)}>
      {periods.map((period, index) => (
        <div
          key={period.id}
          className={classes('relative flex-1', period.isOutage ? 'bg-danger-fill/35' : 'hover:bg-ink/10')}
          onPointerEnter={() => setPointedId(period.id)}
        >
          {period.newLeaders.length > 0 && (
            <span className="absolute inset-y-0 left-1/2 border-warn-fill border-l border-dashed">
              <Crown size={12} className="-top-2.5 -left-1.5 absolute text-warn" />
            </span>
          )}
          {period.id === pointedId && period.points.length > 0 && (
            <div
              className={classes(
                floatingLook,
                'pointer-events-none absolute top-4 z-10 mx-2 w-max px-2.5 py-1.5 text-ink text-meta',
                index < periods.length * 0.7 ? 'left-full' : 'right-full',
              )}
            >
              <p className="text-label">{clockTime(period.startMs, timeZone)}</p>
              <p>{`${text.latency}: ${latencyIn(period)}`}</p>
              <p>{`${text.sales}: ${count(period.sales)}`}</p>
              <p className="max-w-48 text-warn">{eventsIn(period)}</p>
            </div>
          )}
        </div>
      ))}
    </div>
  )
}

/** The chart's figures for screen readers, newest first. */
function PeriodTable({ periods }: Pick<HistoryCardProps, 'periods'>) {
  const timeZone = useTimeZone()
  return (
    <div className="sr-only">
      <table aria-label={text.title}>
        <thead>
          <tr>
            {[text.time, text.latency, text.sales, text.events].map(title => (
              <th key={title}>{title}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {periods
            .filter(({ points }) => points.length > 0)
            .reverse()
            .map(period => (
              <tr key={period.id}>
                <th scope="row">{clockTime(period.startMs, timeZone)}</th>
                <td>{latencyIn(period)}</td>
                <td>{count(period.sales)}</td>
                <td>{eventsIn(period)}</td>
              </tr>
            ))}
        </tbody>
      </table>
    </div>
  )
}
