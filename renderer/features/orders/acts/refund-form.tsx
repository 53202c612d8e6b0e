import { useState } from 'react'
import { typedMinor } from '#shared/base/money'
import { leftForTicketsMinor } from '#shared/codes/goods'
import type { PaymentMethod } from '#shared/orders/order'
import { feesBorneMinor, goodsMinor, refundableMinor } from '#shared/orders/order-rules'
import { waysBack } from '#shared/orders/way-back'
import { useSupervisor } from '../../../stores/approvals'
import { drivesCards } from '../../../stores/card-terminal'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { TextField } from '../../../ui/field'
import { amountText, basketText, formatMoney } from '../../../ui/text'
import { ordersText } from '../../../ui/text/later'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { keyOf } from '../../selling/keys/keys'
import { brokenTermsMinor, placesOf } from '../rules/refund'
import type { ActFormProps } from './act-form-props'
import { Choices, Form, Sum } from './form'
import { leaveWhenDone, steps, withStoredCode } from './steps'

type Way = Extract<PaymentMethod, 'cash' | 'card' | 'gift' | 'transfer'>
const ways: readonly Way[] = ['cash', 'card', 'gift', 'transfer']

/** Refunds the chosen tickets for at most their cost and goods at their price, by default the way they were paid. */
export function RefundForm({ view, chosen, chosenGoods, busy, onLeave }: ActFormProps) {
  const { order } = view
  const { orderId, currency } = order
  const supervisor = useSupervisor('refund')
  const mostMinor = Math.min(refundableMinor(order, chosen), leftForTicketsMinor(order))
  const brokenMinor = brokenTermsMinor(view, chosen)
  const offeredMinor = Math.max(0, mostMinor - brokenMinor)
  /** The way that the cashier has chosen instead of those by which the money came. */
  const [other, setOther] = useState<{ way: Way; reference: string }>()
  const [typed, setTyped] = useState<string>()
  const [reason, setReason] = useState('')
  const ticketsMinor =
    typed === undefined || chosen.length === 0 ? offeredMinor : typedMinor(typed.trim(), currency)
  const isWrong = ticketsMinor === undefined || ticketsMinor > mostMinor
  const forGoodsMinor = goodsMinor(order.goods?.filter((_, n) => chosenGoods.includes(n)))
  const amountMinor = (ticketsMinor ?? 0) + forGoodsMinor
  const hasGoods = chosenGoods.length > 0
  const came = waysBack(order, amountMinor)
  const [only] = came.length === 1 ? came : []
  const way = other?.way ?? only?.to.method
  const reference = other?.reference ?? (only?.to.method === 'gift' ? only.to.code : '')
  const isDriven = way === 'card' && drivesCards()
  const codeMissing = way === 'gift' && reference.trim() === ''
  const feesMinor = feesBorneMinor(order, chosen)
  const chooseWay = (value: Way | 'as-paid') =>
    setOther(value === 'as-paid' || value === only?.to.method ? undefined : { way: value, reference: '' })
  useOwnKeys({ [keyOf('card')]: () => way === 'card' || chooseWay('card') })

  function confirm() {
    if (ticketsMinor === undefined) return
    const said = reference.trim()
    const to =
      way === undefined
        ? undefined
        : way === 'cash'
          ? { method: way }
          : way === 'gift'
            ? { method: way, code: said }
            : { method: way, ...(said && { reference: said }) }
    const did = ordersText.did.returned(inWords(chosen.length, chosenGoods.length))
    void steps
      .run({ orderId, act: 'refund', did }, async ids =>
        terminal.orders.refund({
          ...ids,
          approval: await supervisor.approve(orderId),
          places: placesOf(chosen),
          ...(hasGoods && { goods: [...chosenGoods] }),
          amountMinor: ticketsMinor,
          to: to && (await withStoredCode(to)),
          ...(reason.trim() && { reason: reason.trim() }),
        }),
      )
      .then(leaveWhenDone(onLeave))
  }

  return (
    <Form
      title={`${ordersText.acts.refund}: ${inWords(chosen.length, chosenGoods.length)}`}
      kind="primary"
      confirm={
        way
          ? ordersText.confirm.refund(amountMinor, currency, way)
          : ordersText.confirm.asPaid(amountMinor, currency)
      }
      disabled={isWrong || codeMissing}
      busy={busy}
      supervisor={supervisor}
      onConfirm={confirm}
      onLeave={onLeave}
    >
      {brokenMinor > 0 && <Callout tone="warn" title={ordersText.termsBroken(brokenMinor, currency)} />}
      <Choices<Way | 'as-paid'>
        label={ordersText.method}
        value={way ?? 'as-paid'}
        options={[
          ...(only
            ? []
            : [
                {
                  value: 'as-paid' as const,
                  label: ordersText.asPaid,
                  hint: came
                    .map(
                      part =>
                        `${ordersText.methods[part.to.method]} ${formatMoney(part.amountMinor, currency)}`,
                    )
                    .join(', '),
                },
              ]),
          ...ways.map(value => ({
            value,
            label: ordersText.methods[value],
            keys: value === 'card' ? keyOf('card') : undefined,
          })),
        ]}
        onValue={chooseWay}
      />
      {hasGoods && (
        <Sum name={basketText.goods.count(chosenGoods.length)}>{formatMoney(forGoodsMinor, currency)}</Sum>
      )}
      <div className="grid auto-cols-fr grid-flow-col items-start gap-1.5">
        {(chosen.length > 0 || !hasGoods) && (
          <TextField
            label={hasGoods ? ordersText.tickets(chosen.length) : ordersText.amount}
            data-takes-digits
            size="touch"
            inputMode="decimal"
            value={typed ?? amountText(offeredMinor, currency)}
            onValue={setTyped}
            error={isWrong ? ordersText.amountWrong(mostMinor, currency) : undefined}
            hint={feesMinor > 0 ? ordersText.feesKept(feesMinor, currency) : undefined}
            className="figures text-tender"
          />
        )}
        <TextField
          label={ordersText.optionally(ordersText.reason)}
          maxLength={300}
          size="touch"
          value={reason}
          onValue={setReason}
        />
      </div>
      {way && way !== 'cash' && (
        <TextField
          label={way === 'gift' ? ordersText.giftCode : ordersText.optionally(ordersText.reference)}
          hint={way === 'gift' ? ordersText.codeMissing : isDriven && ordersText.referenceByHand}
          data-takes-scans="any-code"
          maxLength={80}
          size="touch"
          value={reference}
          onValue={typedNow => setOther({ way, reference: typedNow })}
        />
      )}
    </Form>
  )
}

const inWords = (tickets: number, goods: number) =>
  [(tickets > 0 || goods === 0) && ordersText.tickets(tickets), goods > 0 && basketText.goods.count(goods)]
    .filter(Boolean)
    .join(', ')
