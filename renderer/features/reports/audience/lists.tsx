import { MoneyField } from '../../../ui/money-field'
import { booksText, visitorsText as text } from '../../../ui/text/later'
import { ConditionField, useSpendField } from './condition-fields'
import { byAbsence, byConsent, byLastVisit, byVisits, type Condition, conditionsText } from './conditions'
import { ListPage } from './list-page'
import { Mailing } from './mailing'
import { type List, useList } from './use-list'

/** All customers, with filters for selecting the recipients of a mailing. */
export function Lists() {
  return <MailingList list={useList({})} lastVisit={byLastVisit} {...booksText.reports.customers} />
}

export function NotBack() {
  return <MailingList list={useList({ awayMonths: 6 }, false)} lastVisit={byAbsence} {...text.away} />
}

function MailingList({
  lastVisit,
  ...page
}: {
  list: List
  lastVisit: Condition
  question: string
  about: string
}) {
  const { who, onWho, answer, told } = page.list
  const spend = useSpendField(page.list, told.currency)
  const fields = (
    <>
      <div className="grid max-w-220 shrink-0 grid-cols-[5fr_4fr_4fr_3fr] items-start gap-2 print:hidden">
        {[byConsent, byVisits, lastVisit].map(condition => (
          <ConditionField key={condition.label} {...{ condition, who, onWho }} />
        ))}
        {answer && <MoneyField {...spend.field} />}
      </div>
      {answer && <Mailing list={page.list} takeTyped={spend.take} />}
    </>
  )
  return (
    <ListPage {...page} fields={fields} conditions={answer ? conditionsText(who, answer.currency) : []} />
  )
}
