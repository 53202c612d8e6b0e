import { FailureCallout } from '../../../ui/failure-callout'
import { Select } from '../../../ui/select'
import { booksText, overviewText } from '../../../ui/text/later'
import { Answer } from '../answer'
import { ExportMenu } from '../export/export-menu'
import { FilterBar } from '../filter/filter-bar'
import { useChoices } from '../filter/use-choices'
import { ReportHead } from '../report-head'
import { chosenIn } from '../rules/choices'
import { baselines } from '../rules/compare'
import { narrowedTo } from '../rules/narrowed'
import { periodText } from '../rules/period-text'
import { Stamp } from '../stamp'
import { useAsked } from '../use-asked'
import { useVenueMoment } from '../use-venue'
import { Balances } from './figures'
import { SalesCard } from './sales-card'
import { UpcomingCard } from './upcoming-card'
import { useOverview, usual } from './use-overview'
import { useUpcoming } from './use-upcoming'

const { question, about } = booksText.reports.overview
/** The latest choice is remembered, so that a venue in its first year does not always open on an empty comparison. */
const storageName = 'ticketcd.reports.baseline'

/** Answers three questions: how sales compare with an earlier period, which show is behind, and who owes money. */
export function Overview() {
  const [asked, ask] = useAsked(usual)
  const { period = usual, against = localStorage.getItem(storageName) } = asked
  const baseline = baselines.find(name => name === against) ?? 'last-year'
  const { day: today } = useVenueMoment()
  const choices = useChoices()
  const figures = useOverview(asked, baseline)
  const upcoming = useUpcoming(asked, today)
  const { reading, now, balances, told, legend } = figures
  const { label } = chosenIn(choices, asked)
  const when = [label, asked.eventType, ...narrowedTo(asked), periodText(period, today)]
    .filter(Boolean)
    .join(' · ')
  function refresh() {
    reading.again()
    upcoming.again()
  }
  return (
    <div className="flex h-full min-h-0 min-w-0 flex-col gap-2.5 overflow-y-auto p-4 print:block print:h-auto print:overflow-visible print:p-0">
      <ReportHead title={question} about={about} when={when}>
        <Stamp page={now} isWaiting={reading.isWaiting} onAgain={refresh} />
        {now && !reading.isOld && upcoming.page && (
          <ExportMenu
            page={upcoming.page}
            name="upcoming"
            pageName="overview"
            days={figures.filter}
            chart={figures.running?.chart}
            event={label}
            {...{ when, legend, told }}
          />
        )}
      </ReportHead>
      <FilterBar {...{ asked, usual, today, choices, currency: now?.currency }} onAsk={ask}>
        {period !== 'everything' && (
          <Select
            label={overviewText.comparison}
            labelShown={false}
            value={baseline}
            options={baselines.map(value => ({ value, label: overviewText.baselines[value] }))}
            onValue={against => {
              localStorage.setItem(storageName, against)
              ask({ ...asked, against })
            }}
          />
        )}
      </FilterBar>
      <FailureCallout state={reading.state.status === 'failed' ? reading.state : upcoming.state} />
      {balances && (
        <Answer isOld={reading.isOld}>
          <div className="flex shrink-0 gap-2.5">
            <SalesCard {...figures} />
            <Balances page={balances} asked={asked} />
          </div>
          {upcoming.page && <UpcomingCard {...{ upcoming, told }} />}
        </Answer>
      )}
    </div>
  )
}
