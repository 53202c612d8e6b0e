import { useEffect } from 'react'
import { refundByHandOf } from '#shared/cards/refund-by-hand'
import type { OrderView } from '#shared/orders/find-orders'
import { notify, useNotice } from '../../sale/page-till'
import { type CardRefund, forgetCardRefund, remindOf, useCardRefunds } from '../../stores/card-refunds'
import { followFeed } from '../../stores/follow-feed'
import { terminal } from '../../transport'
import { Banner } from '../../ui/banner'
import { useHelpTopic } from '../../ui/help-topic'
import { KeyedButton } from '../../ui/keyed-button'
import { formatMoney, tillText } from '../../ui/text'
import { failureSentence } from '../../ui/text/failures'
import { cardTerminalText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const text = cardTerminalText.byHandTask

/** A second press within this time is treated as accidental, and must not confirm the next customer's refund. */
const bounceMs = 1_500
let confirmedAt = Number.NEGATIVE_INFINITY

/**
 * Shown on every screen until the cashier either confirms that they entered the refund on the card terminal, or leaves it
 * outstanding.
 */
export function CardRefundStrip() {
  const refund = useCardRefunds(({ refunds }) => refunds.at(-1))
  return refund && <OneRefund key={refund.only} refund={refund} />
}

function OneRefund({ refund }: { refund: CardRefund }) {
  useHelpTopic('counter/after-the-sale#refund-to-a-card')
  const { orderId, operationId, only, number, amountMinor, currency, isFromBefore } = refund
  const why = isFromBefore ? text.fromBefore : text.why
  const more = useCardRefunds(({ refunds }) => refunds.length - 1)
  useEffect(() => {
    // The refund may be confirmed or corrected on the order page at any till.
    const look = ({ order }: OrderView) => {
      const due = refundByHandOf(order, only)
      if (!due) forgetCardRefund(only)
      else if (due.amountMinor !== amountMinor) remindOf({ ...due, isFromBefore })
    }
    return followFeed({
      open: (_resume, signal) => terminal.orders.view({ orderId }, { signal }),
      onSnapshot: look,
      onChange: look,
      onRefused: () => forgetCardRefund(only),
    })
  }, [orderId, only, amountMinor, isFromBefore])
  const { state, busy, run } = useAction(async () => {
    if (performance.now() - confirmedAt < bounceMs) return
    await terminal.orders.paidBack({ orderId, operationId, only })
    confirmedAt = performance.now()
    // Clear the counter's notice if it is the reminder for this refund.
    const { what } = tillText.tender.refundDue(number, amountMinor, currency)
    if (useNotice.getState().notice?.what === what) notify(undefined)
    forgetCardRefund(only)
  })
  return (
    <Banner
      tone="warn"
      title={text.title(formatMoney(amountMinor, currency))}
      actions={
        <>
          <KeyedButton keys="Shift+F9" onPress={() => forgetCardRefund(only)}>
            {text.later}
          </KeyedButton>
          <KeyedButton kind="primary" keys="Shift+F10" busy={busy} onPress={() => void run()}>
            {text.done}
          </KeyedButton>
        </>
      }
    >
      {state.status === 'failed' ? failureSentence(state.failure).what : why(number)}
      {more > 0 && ` ${cardTerminalText.more(more)}`}
    </Banner>
  )
}
