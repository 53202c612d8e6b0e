import type { Order } from '#shared/orders/order'
import { useMissing } from '../../../stores/missing'
import { timeZoneNow, useTimeZone } from '../../../stores/terminal'
import { Callout } from '../../../ui/banner'
import { dayAndTime, venueNow } from '../../../ui/dates'
import { formatMoney } from '../../../ui/text'
import { givenUpWords } from '../../../ui/text/given-up'
import { leftOpenText, ordersText, missingText as text } from '../../../ui/text/later'
import { lostPlaces, tillName } from '../../../ui/text/lost-sales'

/** Explains that an order was placed but is missing from the cluster. */
export function MissingOrder({ orderId }: { orderId: string }) {
  const sale = useMissing(({ sales }) => sales.find(sale => sale.orderId === orderId))
  const isGivenUp = useGivenUp(orderId).length > 0
  if (!sale && !isGivenUp) return null
  return (
    <div className="mx-auto w-full max-w-180 shrink-0 p-4">
      {sale ? (
        <Callout tone="warn" title={text.order(sale.number)}>
          <p>{[sale.customerName, lostPlaces(sale, timeZoneNow())].filter(Boolean).join(' · ')}</p>
          <p>{text.orderNext}</p>
        </Callout>
      ) : (
        <GivenUp orderId={orderId} />
      )}
    </div>
  )
}

export const useGivenUp = (orderId: string) =>
  useMissing().givenUp?.filter(sale => sale.orderId === orderId) ?? []

/** Lists an order's lost sales and steps that an admin chose not to recover. Money may still be owed for them. */
export function GivenUp({ orderId }: { orderId: string }) {
  return useGivenUp(orderId).map(sale => {
    const { facts, advice } = givenUpWords(sale, timeZoneNow())
    return (
      <Callout
        key={`${sale.terminalId} ${sale.lostId}`}
        tone="warn"
        title={sale.action ? text.stepGivenUp : text.givenUp(sale.number)}
      >
        <p>{facts}</p>
        <p>{advice}</p>
      </Callout>
    )
  })
}

/** Lists the steps missing from an order, as a warning that its state is unreliable. */
export function MissingSteps({ orderId }: { orderId: string }) {
  const steps = useMissing().sales.filter(sale => sale.orderId === orderId)
  const timeZone = useTimeZone()
  return (
    <Callout tone="warn" title={text.changes(steps.length)}>
      {steps.map(({ terminalId, lostId, action = '', at, totalMinor, currency }) => (
        <p key={`${terminalId} ${lostId}`}>
          {[
            ordersText.what[action] ?? ordersText.otherStep,
            totalMinor > 0 && formatMoney(totalMinor, currency),
            dayAndTime(at, venueNow(), timeZone),
            terminalId,
          ]
            .filter(Boolean)
            .join(' · ')}
        </p>
      ))}
    </Callout>
  )
}

/** Warns that a till which has not reported yet may have taken a payment or made a refund on this order. */
export function MayLackSteps({ order }: { order: Order }) {
  const { tills, toReenter = [], restoredAt } = useMissing()
  if (!restoredAt || order.startedAt > restoredAt) return null
  const { title, next } = leftOpenText.orderMayLack
  return (
    <Callout tone="warn" title={title}>
      {next([...tills, ...toReenter].map(tillName))}
    </Callout>
  )
}
