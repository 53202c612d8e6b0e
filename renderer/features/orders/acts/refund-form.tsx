import { useState } from 'react'
import { typedMinor } from '#shared/base/money'
import { leftForTicketsMinor } from '#shared/codes/goods'
import type { GoodsLine, Order, TicketLine } from '#shared/orders/order'
import {
  admittedAmong,
  feesBorneMinor,
  goodsMinor,
  keptLines,
  refundableMinor,
} from '#shared/orders/order-rules'
import { mustChooseRefund, thirdPartyOf } from '#shared/orders/payment-methods'
import { waysBack, waysOwed, waysTo } from '#shared/orders/way-back'
import { refundParts, sum, worthOf } from '#shared/orders/worth'
import { restOfSeasonTickets } from '#shared/seasons/card'
import { goodsInShort } from '../../../sale/rules/goods'
import { useSupervisor } from '../../../stores/approvals'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { TextField } from '../../../ui/field'
import { amountText, formatMoney } from '../../../ui/text'
import { ordersText } from '../../../ui/text/later'
import { methodNamed } from '../../../ui/text/method-names'
import { brokenTermsMinor, placesOf } from '../rules/refund'
import { savedOn } from '../rules/season-saving'
import { type ActFormProps, Form, Sum } from './form'
import { AgencyWarning, Parts, StripeNotes } from './refund-parts'
import { runAndLeave, withStoredCode } from './steps'
import { useWayBack } from './use-way-back'

/** Refunds the selected tickets (up to the amount paid) and goods (at their price). Defaults to the original payment method. */
export function RefundForm({ view, chosen, chosenGoods, busy, onLeave }: ActFormProps) {
  const { order, firstPayments: payments = order.payments } = view
  const { orderId, currency } = order
  const supervisor = useSupervisor('refund', { admitted: admittedAmong(chosen, view.used) })
  const mostMinor = Math.min(refundableMinor(order, chosen), leftForTicketsMinor(order))
  const brokenMinor = brokenTermsMinor(view, chosen)
  const offeredMinor = Math.max(0, mostMinor - brokenMinor)
  const staying = restOfSeasonTickets(keptLines(order), chosen)
  const savedMinor = savedOn(order, staying)
  const [typed, setTyped] = useState<string>()
  const [reason, setReason] = useState('')
  const ticketsMinor =
    typed === undefined || chosen.length === 0 ? offeredMinor : typedMinor(typed.trim(), currency)
  const isWrong = ticketsMinor === undefined || ticketsMinor > mostMinor
  const goods = order.goods?.filter((_, n) => chosenGoods.includes(n)) ?? []
  const forGoodsMinor = goodsMinor(goods)
  const amountMinor = (ticketsMinor ?? 0) + forGoodsMinor
  const hasGoods = chosenGoods.length > 0
  const returned = { lines: chosen, goods: chosenGoods }
  const asFirstPaid = { ...order, payments }
  const came = waysBack(asFirstPaid, amountMinor, returned)
  const back = useWayBack(came, currency, {
    isStripe: payments.some(({ stripe, status }) => stripe && status === 'captured'),
    mustChoose: mustChooseRefund(payments),
    thirdParty: thirdPartyOf(order),
    paid: payments,
    isDonation: chosen.length === 0 && goods.some(({ kind }) => kind === 'donation'),
  })
  const { way, to } = back
  const owed = way && way === thirdPartyOf(order) ? waysOwed(order, amountMinor, returned) : []
  const parts = owed.map(({ to, amountMinor }, n) => ({ id: `${n}`, method: to.method, amountMinor }))
  const keptMinor = typed === undefined ? 0 : mostMinor - (ticketsMinor ?? mostMinor)
  const feesMinor = feesBorneMinor(order, chosen)
  const taxMinor = isWrong ? 0 : addedTaxIn(order, chosen, ticketsMinor)
  const hint = [
    taxMinor > 0 && ordersText.taxRefunded(taxMinor, currency),
    keptMinor > 0
      ? ordersText.restKept(keptMinor, currency)
      : feesMinor > 0 && ordersText.feesKept(feesMinor, currency),
  ]

  function confirm() {
    if (ticketsMinor === undefined) return
    const did = ordersText.did.returned(inWords(chosen.length, goods))
    runAndLeave(onLeave, { orderId, act: 'refund', did }, async ids =>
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
  }

  return (
    <Form
      title={`${ordersText.acts.refund}: ${inWords(chosen.length, goods)}`}
      kind="primary"
      confirm={
        isWrong
          ? ordersText.confirm.wrongSum
          : amountMinor === 0
            ? ordersText.confirm.noMoney
            : back.isUnchosen
              ? ordersText.confirm.chooseWay
              : way && parts.length < 2
                ? ordersText.confirm.refund(amountMinor, currency, methodNamed(parts[0]?.method ?? way))
                : ordersText.confirm.asPaid(amountMinor, currency)
      }
      disabled={isWrong || back.isCodeMissing || (back.isUnchosen && amountMinor > 0)}
      busy={busy}
      supervisor={supervisor}
      onConfirm={confirm}
      onLeave={onLeave}
    >
      {brokenMinor > 0 && <Callout tone="warn" title={ordersText.termsBroken(brokenMinor, currency)} />}
      {staying.length > 0 && <Callout tone="warn" title={ordersText.packageBroken(savedMinor, currency)} />}
      <AgencyWarning order={order} parts={parts} />
      {back.choices}
      {parts.length > 1 && <Parts parts={parts} currency={currency} />}
      {hasGoods && <Sum name={goodsInShort(goods)}>{formatMoney(forGoodsMinor, currency)}</Sum>}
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
            hint={hint.filter(Boolean).join(' ') || undefined}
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
      {back.referenceField}
      {!isWrong && !back.isUnchosen && (
        <StripeNotes order={order} parts={to ? waysTo(asFirstPaid, amountMinor, returned, to) : came} />
      )}
    </Form>
  )
}

/** The added tax that a refund of this amount returns. */
function addedTaxIn(order: Order, lines: readonly TicketLine[], amountMinor: number): number {
  if (!lines.some(({ extras }) => extras)) return 0
  const worths = worthOf(order, lines, refundableMinor(order, lines) + feesBorneMinor(order, lines))
  const parts = refundParts(worths.flatMap((worth, n) => (lines[n] ? { line: lines[n], worth } : [])))(
    amountMinor,
  )
  return sum(parts.map(({ addedTaxMinor = 0 }) => addedTaxMinor))
}

const inWords = (tickets: number, goods: readonly GoodsLine[]) =>
  [(tickets > 0 || goods.length === 0) && ordersText.tickets(tickets), goodsInShort(goods)]
    .filter(Boolean)
    .join(', ')
