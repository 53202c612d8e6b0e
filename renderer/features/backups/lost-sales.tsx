import { useState } from 'react'
import { Link } from 'wouter'
import type { LostSale } from '#shared/backups/lost-sale'
import { isRefusal } from '#shared/contract/refusals'
import { orderStates } from '#shared/orders/order-states'
import { useTimeZone } from '../../stores/terminal'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { Tag } from '../../ui/chip'
import { dayAndTime } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { Money } from '../../ui/money'
import { orderPath } from '../../ui/paths'
import { Table } from '../../ui/table'
import { failureSentence } from '../../ui/text/failures'
import { backupsText } from '../../ui/text/later'
import { lostPlaces } from '../../ui/text/lost-sales'
import { useAction } from '../../ui/use-action'
import { useNow } from '../../ui/use-now'

const text = backupsText.lost
const tries = createTryIds()

/** The sales that the cluster has lost. Customers hold these tickets, so their places are kept from sale. */
export function LostSales({ sales }: { sales: readonly LostSale[] }) {
  const timeZone = useTimeZone()
  const now = useNow(60_000)
  const settle = useAction(async ({ terminalId, lostId }: LostSale) => {
    const wanted = { terminalId, lostId }
    await terminal.backups.settleLost({ operationId: tries.idFor(wanted), ...wanted })
    tries.done()
  })
  /** Why a sale could not be brought back, by its id. */
  const [why, setWhy] = useState<ReadonlyMap<string, string>>(new Map())
  const gone = sales.filter(({ action, settled }) => !action && !settled)
  const bringBack = useAction(async () => {
    for (const { terminalId, lostId } of gone) {
      const wanted = { bringBack: lostId }
      try {
        await terminal.backups.bringBack({ operationId: tries.idFor(wanted), terminalId, lostId })
      } catch (failure) {
        if (!isRefusal(failure, 'NOT_BROUGHT_BACK')) throw failure
        const { what, next } = failureSentence(failure)
        setWhy(before => new Map(before).set(lostId, `${what} ${next}`))
      }
      tries.done()
    }
  })
  return (
    <Card title={text.title} className="max-h-96 shrink-0 overflow-hidden">
      <div className="flex items-center gap-4 border-line border-b px-4 py-2">
        <p className="grow text-ink-soft">{text.about}</p>
        {gone.length > 0 && (
          <Button kind="primary" busy={bringBack.busy} onClick={() => void bringBack.run()}>
            {text.bringBack(gone.length)}
          </Button>
        )}
      </div>
      <FailureCallout state={bringBack.state} />
      <FailureCallout state={settle.state} />
      <Table<LostSale>
        caption={text.caption}
        rows={sales}
        rowKey={({ terminalId, lostId }) => `${terminalId} ${lostId}`}
        columns={[
          {
            id: 'number',
            title: text.sale,
            className: 'figures whitespace-nowrap align-top',
            cell: sale => (
              <>
                <OrderNumber {...sale} />
                <p className="text-ink-soft">{dayAndTime(sale.at, now, timeZone)}</p>
              </>
            ),
          },
          {
            id: 'places',
            title: text.places,
            className: 'w-full align-top',
            cell: sale => <Places sale={sale} why={sale.settled ? undefined : why.get(sale.lostId)} />,
          },
          {
            id: 'who',
            title: text.who,
            className: 'whitespace-nowrap',
            cell: ({ customerName, buyer }) => customerName ?? buyer ?? '–',
          },
          {
            id: 'total',
            title: text.total,
            align: 'end',
            cell: ({ totalMinor, currency }) => <Money minor={totalMinor} currency={currency} />,
          },
          {
            id: 'settle',
            title: '',
            align: 'end',
            cell: sale =>
              sale.settled ? (
                <Tag tone="ok">
                  {sale.settled.broughtBack ? text.broughtBack : text.settled(sale.settled.by)}
                </Tag>
              ) : (
                <Button
                  size="small"
                  kind="quiet"
                  className="-my-1 -mr-2.5"
                  aria-label={text.settleOf(sale.number)}
                  onClick={() => void settle.run(sale)}
                >
                  {text.settle}
                </Button>
              ),
          },
        ]}
      />
    </Card>
  )
}

/** A lost sale's number, linked to the order if that exists. */
function OrderNumber({ number, orderId, action, settled }: LostSale) {
  if (!action && !settled?.broughtBack) return number
  return (
    <Link href={orderPath(orderId)} className="rounded-key text-accent hover:underline">
      {number}
    </Link>
  )
}

/** A lost sale's places, with any notes about it. */
function Places({ sale, why }: { sale: LostSale; why: string | undefined }) {
  const { tickets, action, status } = sale
  const isOwed = orderStates[status].owes
  const note = action
    ? `${text.step(action)}. ${text.stepNext}`
    : (why ?? (tickets === 0 ? text.noTickets : isOwed ? text.notPaid : undefined))
  return (
    <>
      {lostPlaces(sale)}
      {note && <p className={why ? 'text-warn' : 'text-ink-soft'}>{note}</p>}
    </>
  )
}
