import { Select } from '../../../ui/select'
import { overviewText, reportsText } from '../../../ui/text/later'
import { ExportMenu } from '../export/export-menu'
import { FilterBar } from '../filter/filter-bar'
import { useChoices } from '../filter/use-choices'
import { ReportFrame } from '../report-frame'
import { chosenIn } from '../rules/choices'
import { baselines } from '../rules/compare'
import { subjectOf } from '../rules/narrowed'
import { periodText } from '../rules/period-text'
import { useAsked } from '../use-asked'
import { useVenueMoment } from '../use-venue'
import { Balances, SalesCard } from './figures'
import { UpcomingCard } from './upcoming-card'
import { useOverview, usual } from './use-overview'
import { useUpcoming } from './use-upcoming'

/** The latest choice is remembered, so that a venue in its first year does not always open on an empty comparison. */
const storageName = 'ticketcd.reports.baseline'

/** Answers three questions: how sales compare with an earlier period, which show is behind, and who owes money. */
export function Overview() {
  const [asked, ask] = useAsked(usual)
  const { period = usual, against = localStorage.getItem(storageName) } = asked
  const baseline = baselines.find(name => name === against) ?? 'last-year'
  const { day: today } = useVenueMoment()
  const figures = useOverview(asked, baseline)
  const upcoming = useUpcoming(asked)
  const { reading, now, balances, told, legend } = figures
  const { label } = chosenIn(useChoices(), asked)
  const subject = (days: string) => subjectOf({ event: label, days }, asked)
  const state = reading.state.status === 'failed' ? reading.state : upcoming.state
  function again(): undefined {
    reading.again()
    upcoming.again()
  }
  return (
    <ReportFrame
      reading={{ ...reading, state, again }}
      page={now}
      when={subject(periodText(period, today))}
      action={
        upcoming.page && (
          // The exported table does not depend on the period, and the exported chart has its dates in the legend.
          <ExportMenu
            page={upcoming.page}
            name="upcoming"
            pageName="overview"
            days={undefined}
            when={subject(reportsText.filter.asItStands)}
            chart={figures.running?.chart}
            event={label}
            {...{ legend, told }}
          />
        )
      }
      filter={
        <FilterBar {...{ asked, usual, currency: now?.currency }} onAsk={ask}>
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
      }
    >
      {balances && (
        <>
          <div className="flex shrink-0 gap-3">
            <SalesCard {...figures} />
            <Balances page={balances} asked={asked} isFiltered={!figures.isWholeVenue} />
          </div>
          {upcoming.page && <UpcomingCard {...{ upcoming, told }} />}
        </>
      )}
    </ReportFrame>
  )
}
