import { sum } from '#shared/orders/worth'
import type { Account } from '#shared/reports/accounts'
import type { ReportValue } from '#shared/reports/value'
import { accountsText, booksText } from '../../../ui/text/later'
import { dayText } from '../rules/value-text'
import { SumsCard } from '../table/table-card'

const names = { ...accountsText.accounts, dueBack: booksText.headings.dueBack }

/** The amount that the venue owed its customers at the end of a day. @param props.rows the rows of the `owed` report */
export function OwedCard(props: {
  rows: readonly (readonly ReportValue[])[]
  day: string
  currency: string
}) {
  const { rows, day, currency } = props
  const sums = rows.map(([account, minor]) => [names[account as Account], Number(minor)] as const)
  const total = [booksText.total, sum(sums.map(([, minor]) => minor))] as const
  return (
    <SumsCard
      title={accountsText.owedAt(dayText(day))}
      sums={[...sums, total]}
      currency={currency}
      hasTotal
    />
  )
}
