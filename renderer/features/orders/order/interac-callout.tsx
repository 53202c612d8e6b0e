import { amountOf } from '#shared/drawers/figures'
import type { Order } from '#shared/orders/order'
import { dueAtReader } from '#shared/orders/stripe-refunds'
import { useTerminal } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { FailureCallout } from '../../../ui/failure-callout'
import { formatMoney } from '../../../ui/text'
import { cardTerminalText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'

const text = cardTerminalText.reader

/** Offers to pay an order's Interac refunds at this till's reader. */
export function InteracCallout({ order }: { order: Order }) {
  const hasReader = useTerminal(({ welcome }) => welcome?.cardDevice === 'reader')
  const refund = useAction(async () => {
    await terminal.cardTerminal.refundAtReader({ orderId: order.orderId })
  })
  const dueMinor = amountOf(dueAtReader(order))
  if (dueMinor === 0 || !hasReader) return null
  return (
    <Callout tone="warn" title={text.interac(formatMoney(dueMinor, order.currency))}>
      <Button className="mt-1" busy={refund.busy} onClick={() => void refund.run()}>
        {text.refund}
      </Button>
      <FailureCallout state={refund.state} />
    </Callout>
  )
}
