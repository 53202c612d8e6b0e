import { MoneyField } from '../../../ui/money-field'
import { count } from '../../../ui/text'
import { booksText, visitorsText as text } from '../../../ui/text/later'
import { FigureTiles } from '../figure-tiles'
import { FilterBar } from '../filter/filter-bar'
import { useChoices } from '../filter/use-choices'
import { NothingToShow } from '../nothing-to-show'
import { useOpenPage } from '../open-page'
import { TableFrame } from '../report-frame'
import { chosenIn } from '../rules/choices'
import { subjectOf } from '../rules/narrowed'
import { periodText } from '../rules/period-text'
import { moneyText } from '../rules/value-text'
import {
  byAbsence,
  byConsent,
  byLastVisit,
  byVisits,
  ConditionField,
  conditionsText,
  useSpendField,
} from './conditions'
import { Mailing } from './mailing'
import { customerOf, type List, useList } from './use-list'

/** Customers ranked by spend: those who have paid for tickets, those who have lapsed, or the recipients of a mailing. */
export function CustomersPage() {
  const { path } = useOpenPage()
  const [isBest, isLapsed] = [path === 'audience', path === 'not-back']
  const list = useList(isBest ? { leastSpentMinor: 1 } : isLapsed ? { awayMonths: 6 } : {}, !isLapsed)
  const { asked, onAsk, today, period, answer, told, readAll } = list
  const { label } = chosenIn(useChoices(), asked)
  const conditions = answer && !isBest ? conditionsText(list.who, answer.currency) : []
  const event = [label, ...conditions].filter(Boolean).join(' · ')
  const when = subjectOf({ event, days: periodText(period, today) }, asked)
  return (
    <TableFrame
      {...{ when, event, told, readAll }}
      name="customers"
      reading={list}
      page={answer}
      days={list.filter}
      hrefOf={customerOf}
      filter={
        <FilterBar
          {...{ asked, onAsk }}
          currency={answer?.currency}
          usual={isLapsed ? 'none' : 'everything'}
        />
      }
      tools={!isBest && <MailingFields key={path} list={list} isLapsed={isLapsed} />}
      empty={<NothingToShow {...{ asked, period }} isOfNow isOfChoice none={text.nobody} />}
    >
      {isBest && <Totals {...list} />}
    </TableFrame>
  )
}

function Totals({ sums: { total, once, returned, spent }, told }: List) {
  const { headings } = booksText
  const notYet = total - once - returned
  const tiles = [
    { name: headings.customers, value: count(total), note: notYet > 0 && text.noVisitYet(notYet) },
    { name: headings.averageSpend, value: moneyText(Math.round(spent / (total || 1)), told.currency) },
    { name: headings.cameOnce, value: count(once) },
    { name: headings.cameAgain, value: count(returned) },
  ]
  return <FigureTiles tiles={tiles} />
}

function MailingFields({ list, isLapsed }: { list: List; isLapsed: boolean }) {
  const { who, onWho, answer, told } = list
  const spend = useSpendField(list, told.currency)
  return (
    <>
      <div className="grid max-w-220 shrink-0 grid-cols-[5fr_4fr_4fr_3fr] items-start gap-2 print:hidden">
        {[byConsent, byVisits, isLapsed ? byAbsence : byLastVisit].map(condition => (
          <ConditionField key={condition.label} {...{ condition, who, onWho }} />
        ))}
        {answer && <MoneyField {...spend.field} />}
      </div>
      {answer && <Mailing list={list} takeTyped={spend.take} />}
    </>
  )
}
