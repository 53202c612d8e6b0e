import type { ReactNode } from 'react'
import { leftAsDonationMinor } from '#shared/codes/goods'
import { restMinor } from '#shared/orders/deposits'
import { addedTaxesIn, taxKey } from '#shared/orders/extras'
import { feesByName } from '#shared/orders/fees'
import { type Order, type Payment, type Refund, ticketsMinor } from '#shared/orders/order'
import { capturedMinor, dueBackMinor, isSomething, returnedMinor } from '#shared/orders/order-rules'
import { orderStates } from '#shared/orders/order-states'
import { dueWay, traitsOf } from '#shared/orders/payment-methods'
import { hasFailed, isFailedRefund, isThroughStripe } from '#shared/orders/stripe-refunds'
import { taxesIn } from '#shared/orders/taxes'
import type { PaymentsState } from '#shared/payments/contract'
import { handedMinor, roundingIn } from '#shared/selling/cash'
import { includedTaxes, taxWithRate } from '../../../sale/rules/bill'
import { goodsInShort } from '../../../sale/rules/goods'
import { usePayments } from '../../../stores/payments'
import { useTimeZone } from '../../../stores/terminal'
import { Card } from '../../../ui/card'
import { classes } from '../../../ui/classes'
import { dayAndTime, shortDay } from '../../../ui/dates'
import { Money } from '../../../ui/money'
import { commonText, formatMoney } from '../../../ui/text'
import { ordersText } from '../../../ui/text/later'
import { methodLabel } from '../../../ui/text/method-names'
import { useNow } from '../../../ui/use-now'

const minuteMs = 60_000

/** An order's cost, payments and refunds, and the amounts still owed either way. */
export function MoneyCard({ order }: { order: Order }) {
  const { currency, discounts, fees, payments, refunds, lines, goods, totalMinor, invoice, status } = order
  const roundingMinor = roundingIn(order)
  const isOpen = orderStates[status].owes
  const returned = returnedMinor(order) - leftAsDonationMinor(order)
  const due = dueBackMinor(order)
  return (
    <Card title={ordersText.money} className="shrink-0 overflow-hidden">
      <dl>
        {lines.length > 0 && (
          <Row name={ordersText.ticketsSum(lines.length)} minor={ticketsMinor(lines)} currency={currency} />
        )}
        {discounts.map(({ name, amountMinor, code }) => (
          <Row key={`${name} ${code}`} name={name} detail={code} minor={-amountMinor} currency={currency} />
        ))}
        {feesByName(fees).map(({ name, amountMinor }) => (
          <Row key={name} name={name} minor={amountMinor} currency={currency} />
        ))}
        {goods && <Row name={goodsInShort(goods)} minor={ticketsMinor(goods)} currency={currency} />}
        {addedTaxesIn(order).map(tax => (
          <Row key={taxKey(tax)} name={taxWithRate(tax)} minor={tax.amountMinor} currency={currency} />
        ))}
        <Row name={ordersText.total} minor={totalMinor} currency={currency} look="strong" />
        {includedTaxes(taxesIn(order)).map(({ name, amountMinor }) => (
          <Row
            key={name}
            name={ordersText.included(name)}
            minor={amountMinor}
            currency={currency}
            look="faint"
          />
        ))}
        {order.taxExemption && (
          <Row name={ordersText.exempt(order.taxExemption)} currency={currency} look="faint" />
        )}
        {invoice && (
          <Row
            name={ordersText.invoiceOf(invoice.number, invoice.buyer.name)}
            currency={currency}
            look="faint"
          />
        )}
        {payments.filter(isSomething).map(payment => (
          <PaymentRow key={payment.paymentId} payment={payment} currency={currency} />
        ))}
        {refunds
          .filter(refund => refund.amountMinor > 0)
          .map(refund => (
            <RefundRow key={refund.refundId} refund={refund} order={order} />
          ))}
        {roundingMinor !== 0 && <Row name={ordersText.rounding} minor={roundingMinor} currency={currency} />}
        {isOpen && (
          <Row
            name={ordersText.openSum}
            minor={restMinor(order)}
            currency={currency}
            look="strong"
            tone="text-accent"
          />
        )}
        {due > 0 && (
          <Row name={ordersText.dueBackSum} minor={due} currency={currency} look="strong" tone="text-warn" />
        )}
        {returned > 0 && (
          <Row
            name={ordersText.kept}
            minor={capturedMinor(order) - returned}
            currency={currency}
            look="strong"
          />
        )}
      </dl>
    </Card>
  )
}

/** How far Stripe has got with a refund that it has not completed. */
function queueState(stripe: PaymentsState | undefined, refundId: string) {
  const queued = stripe?.refunds.find(one => one.refundId === refundId)
  return queued && ordersText.stripe[queued.waitsFor === 'funds' ? 'funds' : 'onItsWay']
}

function PaymentRow({ payment, currency }: { payment: Payment; currency: string }) {
  const stripe = usePayments()
  const { status, amountMinor, tenderedMinor, cardLastFour, reference, receipt } = payment
  const state = ordersText.paymentStatus[status]
  const change = (tenderedMinor ?? amountMinor) - amountMinor
  if (isFailedRefund(payment))
    return (
      <Row
        name={ordersText.stripe.cameBack}
        detail={<Details at={payment.at} parts={[receipt]} />}
        minor={amountMinor}
        currency={currency}
      />
    )
  const details = [
    payment.stripe && ordersText.stripe[payment.askedAt ? 'reader' : 'online'],
    payment.stripe && stripe?.mode === 'simulation' && ordersText.stripe.simulation,
    queueState(stripe, payment.paymentId),
    payment.isCreditTakenBack ? ordersText.credit.takenBack : payment.isDeposit && ordersText.deposit.name,
    change > 0 && ordersText.tendered(handedMinor(payment), change, currency),
    cardLastFour && ordersText.lastFour(cardLastFour),
    ...(payment.stripe ? [receipt, state, reference] : [reference, receipt, state]),
  ]
  return (
    <Row
      name={methodLabel(payment)}
      detail={<Details at={payment.at} isDayOnly={traitsOf(payment).isExternal === true} parts={details} />}
      minor={amountMinor}
      currency={currency}
      tone={status === 'pending' || status === 'refund-due' ? 'text-warn' : ''}
      struck={status === 'declined'}
    />
  )
}

function RefundRow({ refund, order }: { refund: Refund; order: Order }) {
  const { currency, blank: manualTicket, status: orderStatus } = order
  // Voiding a manual ticket only corrects the data entry; no money is refunded.
  const done =
    manualTicket !== undefined && orderStatus === 'void' ? ordersText.unbooked : ordersText.givenBack
  const { method, status, amountMinor, reference, receipt, reason } = refund
  const way = status === 'due' ? dueWay(refund) : method
  const stripe = usePayments()
  const progress = hasFailed(order, refund) ? ordersText.stripe.failed : queueState(stripe, refund.refundId)
  const parts = [
    isThroughStripe(refund) && 'Stripe',
    progress,
    reference,
    receipt,
    status === 'due' && ordersText.refundDue,
    reason,
  ]
  return (
    <Row
      name={
        method === 'donation'
          ? `${ordersText.leftAsDonation}: ${formatMoney(amountMinor, currency)}`
          : [
              status === 'due' ? ordersText.dueBackSum : done,
              ...(way ? [commonText.inSentence(methodLabel(refund))] : []),
            ].join(', ')
      }
      detail={<Details at={refund.at} parts={parts} />}
      {...(method !== 'donation' && { minor: -amountMinor })}
      currency={currency}
      tone={status === 'due' || progress ? 'text-warn' : ''}
    />
  )
}

/** @param isDayOnly show only the date, since an imported file may have had no time */
function Details({
  at,
  isDayOnly,
  parts,
}: {
  at: string
  isDayOnly?: boolean
  parts: readonly (string | false | undefined)[]
}) {
  const timeZone = useTimeZone()
  const now = useNow(minuteMs)
  return (
    <>
      {[isDayOnly ? shortDay(at, timeZone) : dayAndTime(at, now, timeZone), ...parts]
        .filter(Boolean)
        .join(' · ')}
    </>
  )
}

function Row(props: {
  name: string
  detail?: ReactNode
  minor?: number
  currency: string
  look?: 'strong' | 'faint'
  tone?: string
  struck?: boolean
}) {
  const { name, detail, minor, currency, look, tone = '', struck = false } = props
  return (
    <div
      className={classes(
        'flex min-h-9 items-center justify-between gap-4 border-line px-4 py-1 [&:not(:first-child)]:border-t',
        look === 'strong' && 'bg-sunken font-semibold',
        look === 'faint' && 'text-ink-faint',
        tone,
      )}
    >
      <dt className="min-w-0">
        <span className="block">{name}</span>
        {detail && <span className="block truncate font-normal text-ink-faint text-meta">{detail}</span>}
      </dt>
      {minor !== undefined && (
        <dd className={classes('shrink-0 text-right', struck && 'text-ink-faint line-through')}>
          {minor < 0 ? (
            <span className="whitespace-nowrap">−{formatMoney(-minor, currency)}</span>
          ) : (
            <Money minor={minor} currency={currency} />
          )}
        </dd>
      )}
    </div>
  )
}
