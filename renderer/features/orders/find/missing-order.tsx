import { useMissing } from '../../../stores/missing'
import { useTimeZone } from '../../../stores/terminal'
import { Callout } from '../../../ui/banner'
import { dayAndTime } from '../../../ui/dates'
import { formatMoney } from '../../../ui/text'
import { ordersText, missingText as text } from '../../../ui/text/later'
import { lostPlaces } from '../../../ui/text/lost-sales'

/** Says that an order was made, although the cluster lacks it. */
export function MissingOrder({ orderId }: { orderId: string }) {
  const sale = useMissing(({ sales }) => sales.find(own => own.orderId === orderId))
  if (!sale) return null
  return (
    <div className="mx-auto w-full max-w-180 shrink-0 p-4">
      <Callout tone="warn" title={text.order(sale.number)}>
        <p>{[sale.customerName, lostPlaces(sale)].filter(Boolean).join(' · ')}</p>
        <p>{text.orderNext}</p>
      </Callout>
    </div>
  )
}

/** Names the steps that an order lacks, so that nobody believes its state. */
export function MissingSteps({ orderId }: { orderId: string }) {
  const steps = useMissing().sales.filter(own => own.orderId === orderId)
  const timeZone = useTimeZone()
  return (
    <Callout tone="warn" title={text.changes(steps.length)}>
      {steps.map(({ terminalId, lostId, action = '', at, totalMinor, currency }) => (
        <p key={`${terminalId} ${lostId}`}>
          {[
            ordersText.what[action] ?? ordersText.otherStep,
            totalMinor > 0 && formatMoney(totalMinor, currency),
            dayAndTime(at, Date.now(), timeZone),
            terminalId,
          ]
            .filter(Boolean)
            .join(' · ')}
        </p>
      ))}
    </Callout>
  )
}
