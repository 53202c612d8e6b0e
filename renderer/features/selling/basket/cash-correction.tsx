import { useEffect, useRef, useState } from 'react'
import { newId } from '#shared/base/ids'
import { typedMinor } from '#shared/base/money'
import { sum } from '#shared/orders/worth'
import { handedMinor } from '#shared/selling/cash'
import { outcomes, useTill } from '../../../sale/page-till'
import { cashPaymentsOf, changeMinorOf, type LastSale, lastSaleOf } from '../../../sale/payment/sale'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { FormFoot } from '../../../ui/form-foot'
import { MoneyField } from '../../../ui/money-field'
import { amountText, basketText, counterText, formatMoney } from '../../../ui/text'
import { failureSentence } from '../../../ui/text/failures'
import { useFormAction } from '../../../ui/use-form-action'
import { useDesk } from '../desk'
import { carryOut } from '../keys/commands'
import { rowOf } from '../keys/keys'
import { useCounterForm } from '../use-counter-form'
import { correctCash } from './correcting'

const text = basketText.cashCorrection
const onLeave = () => correctCash(undefined)

/**
 * Corrects the total cash received and recalculates the change, for example when the customer finds some coins or the
 * cashier mistypes. If the payment has several cash parts, the last part absorbs the difference.
 */
export function CashCorrection({ sale }: { sale: LastSale }) {
  const { orderId, currency } = sale
  const { dueMinor: totalMinor = 0, givenMinor: tenderedMinor = 0 } = sale.cash ?? {}
  const [operationId] = useState(newId)
  const [typed, setTyped] = useState('')
  const givenMinor = typedMinor(typed.trim(), currency)
  const isEnough = givenMinor !== undefined && givenMinor >= totalMinor
  /** The cashier has moved on to the next customer, so treat the digits as a ticket count. */
  const sellInstead = (at: number) => () => {
    onLeave()
    if (/^\d+$/.test(typed)) useDesk.setState({ typed })
    carryOut({ does: 'price', key: '', at })
  }
  const priceKeys = Object.fromEntries(rowOf('price').keys.map((key, at) => [key, sellInstead(at)]))
  const field = useRef<HTMLInputElement>(null)
  useEffect(() => field.current?.focus(), [])

  const { state, busy, run } = useFormAction(async (minor: number) => {
    const earlier = cashPaymentsOf(await terminal.orders.get({ orderId }))
    const paid = earlier.pop()
    if (!paid) return onLeave()
    const step = { orderId, operationId }
    const send = () =>
      terminal.orders.correctTendered({
        ...step,
        paymentId: paid.paymentId,
        tenderedMinor: minor - sum(earlier.map(handedMinor)),
      })
    const end = await outcomes.ofStep(step, send)
    if (end.how === 'not-done') throw end.refused
    const corrected = lastSaleOf({ order: end.order, changeMinor: changeMinorOf(end.order) }, false)
    useTill.setState(({ lastSale }) => (lastSale?.orderId === orderId ? { lastSale: corrected } : {}))
    onLeave()
  })
  const submit = () => {
    if (givenMinor === tenderedMinor) onLeave()
    else if (isEnough) void run(givenMinor)
  }
  const form = useCounterForm(submit, onLeave, priceKeys)
  const failure = state.status === 'failed' ? failureSentence(state.failure) : undefined
  return (
    <form
      {...form}
      autoComplete="off"
      aria-label={text.title}
      className="grid shrink-0 gap-2 border-ok-line border-b bg-ok-soft px-4 py-2.5"
    >
      <div className="grid grid-cols-[minmax(0,1fr)_auto] items-end gap-3">
        <MoneyField
          ref={field}
          label={text.title}
          currency={currency}
          size="touch"
          placeholder={amountText(tenderedMinor, currency)}
          value={typed}
          onValue={setTyped}
        />
        <p className="pb-2 text-right" role="status">
          <span className="block text-ink-soft text-meta">{text.change}</span>
          <span className="text-figure text-ok tabular-nums">
            {isEnough ? formatMoney(givenMinor - totalMinor, currency) : '–'}
          </span>
        </p>
      </div>
      {givenMinor !== undefined && !isEnough && (
        <p className="text-meta text-warn">{counterText.missing(totalMinor - givenMinor, currency)}</p>
      )}
      <FormFoot failure={failure} onLeave={onLeave}>
        <Button type="submit" size="touch" keys={counterText.keys.enter} busy={busy} disabled={!isEnough}>
          {text.correct}
        </Button>
      </FormFoot>
    </form>
  )
}
