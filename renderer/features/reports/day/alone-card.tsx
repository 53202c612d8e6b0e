import { Link } from 'wouter'
import type { DoneAlone } from '#shared/drawers/alone'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Tag } from '../../../ui/chip'
import { FailureCallout } from '../../../ui/failure-callout'
import { orderPath } from '../../../ui/paths'
import { booksText, drawerText, dayPageText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { valueText } from '../rules/value-text'
import { moneyColumn, TableCard } from '../table/table-card'
import { useTelling } from '../use-venue'
import type { ReconciliationDay } from './figures'

/** Refunds and cash payouts that cashiers made without a supervisor. A manager has to approve each one. */
export function AloneCard({
  day,
  people,
  onApproved,
}: {
  day: ReconciliationDay
  people: Record<string, string>
  onApproved(): void
}) {
  const told = useTelling(day.currency)
  const { state, run: approve } = useAction(async ({ day: on, operationId }: DoneAlone) => {
    await terminal.drawers.approveAlone({ day: on, operationId })
    onApproved()
  })
  if (!day.alone?.length) return null
  const nameOf = (username: string) => people[username] ?? username
  const isReversed = (at: string) => {
    const made = day.movements.find(movement => movement.at === at)
    return made && day.movements.some(({ reverses }) => reverses === made.number)
  }
  const what = ({ order, reason, at }: DoneAlone) => (
    <>
      {order ? (
        <Link href={orderPath(order.orderId)} className="text-accent hover:underline">
          {text.alone.refund(order.number)}
        </Link>
      ) : (
        text.alone.cashOut
      )}
      {` · ${reason} `}
      {!order && isReversed(at) && <Tag>{drawerText.movement.reversed}</Tag>}
    </>
  )
  const status = (done: DoneAlone) =>
    done.approved ? (
      <Tag tone="ok">{text.shifts.approvedBy(nameOf(done.approved.by))}</Tag>
    ) : (
      <Button size="small" className="print:hidden" onClick={() => void approve(done)}>
        {text.shifts.approve}
      </Button>
    )
  return (
    <>
      <TableCard<DoneAlone>
        title={text.alone.title}
        rows={day.alone}
        rowKey={row => row.operationId}
        columns={[
          {
            id: 'at',
            title: text.movements.when,
            className: 'figures whitespace-nowrap',
            cell: row => valueText(row.at, 'instant', told),
          },
          { id: 'what', title: booksText.headings.what, className: 'wrap-anywhere', cell: what },
          { id: 'who', title: text.movements.who, cell: row => nameOf(row.by) },
          moneyColumn(booksText.headings.amount, day.currency, row => row.amountMinor),
          { id: 'status', title: text.shifts.status, align: 'end', cell: status },
        ]}
      />
      <FailureCallout state={state} />
    </>
  )
}
