import { CreditCard } from 'lucide-react'
import { useState } from 'react'
import { isIntegrated } from '#shared/cards/card-device'
import { originOf } from '#shared/orders/elsewhere'
import type { ExchangeInProgress, ExchangeSettlement } from '../../../sale/exchange/exchange-store'
import { exchanging, pageTill, useExchange } from '../../../sale/page-till'
import type { DeviceResult } from '../../../sale/payment/card-device'
import type { Bill } from '../../../sale/rules/bill'
import { useTerminal } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { exchangeText, formatMoney, tenderText } from '../../../ui/text'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { payParts } from '../tender/acts'
import { CardFrame } from '../tender/card-frame'
import { DeclinedFrame, Instead } from '../tender/declined'
import { DeviceAnswers } from '../tender/device-answers'
import { cashOf, dueMinor, withCashInstead } from '../tender/split'
import { showPanel, useTender } from '../tender/tender-store'
import { leaveExchange } from '.'
import { GivesBack } from './gives-back'

/** The payment panel's extra states during an exchange: nothing to pay, refund due, card pending or card declined. */
export function ExchangeTender({ bill }: { bill: Bill }) {
  const exchange = useExchange(state => state.exchange)
  if (!exchange?.order) return null
  const { stands } = exchange
  if (stands.is === 'card')
    return stands.charged ? (
      <Charged settlement={stands.settlement} currency={exchange.order.currency} />
    ) : (
      <AtDevice exchange={exchange} settlement={stands.settlement} currency={exchange.order.currency} />
    )
  if (bill.totalMinor > 0) return <Declined exchange={exchange} bill={bill} />
  return <GivesBack exchange={exchange} bill={bill} />
}

/** An exchange's subtotals, shown above its total. */
export function ExchangeSums({ bill, currency }: { bill: Bill; currency: string }) {
  const { exchange, ticketsMinor, ticketCount, totalMinor } = bill
  const agency = useExchange(state => state.exchange?.order && originOf(state.exchange.order).agency)
  if (!exchange || ticketCount === 0) return null
  const { given, givenMinor, besidesMinor, taxMinor, savingMinor, reservedMinor } = exchange
  const signed = (minor: number) => `${minor < 0 ? '−' : ''}${formatMoney(Math.abs(minor), currency)}`
  return (
    <dl className="grid grid-cols-[minmax(0,1fr)_auto] gap-x-3 text-ink-soft text-meta leading-4.25">
      <dt>{exchangeText.newTickets(ticketCount)}</dt>
      <dd className="text-right tabular-nums">{signed(ticketsMinor)}</dd>
      {given.length > 0 && (
        <>
          <dt>{exchangeText.oldTickets(given.length)}</dt>
          <dd className="text-right tabular-nums">{signed(-givenMinor)}</dd>
        </>
      )}
      {savingMinor !== undefined && (
        <>
          <dt>{exchangeText.seasonSaving}</dt>
          <dd className="text-right tabular-nums">{signed(savingMinor)}</dd>
        </>
      )}
      {besidesMinor !== 0 && (
        <>
          <dt>{exchangeText.besides}</dt>
          <dd className="text-right tabular-nums">{signed(besidesMinor)}</dd>
        </>
      )}
      {taxMinor !== 0 && (
        <>
          <dt>{exchangeText.tax}</dt>
          <dd className="text-right tabular-nums">{signed(taxMinor)}</dd>
        </>
      )}
      {agency && totalMinor < 0 && (
        <>
          <dt className="text-warn">{exchangeText.takenBy}</dt>
          <dd className="max-w-32 truncate text-right text-warn">{agency}</dd>
        </>
      )}
      {reservedMinor !== undefined && (
        <>
          <dt className="font-semibold text-ink">{exchangeText.reservation.thenCosts}</dt>
          <dd className="text-right font-semibold text-ink tabular-nums">{signed(reservedMinor)}</dd>
        </>
      )}
    </dl>
  )
}

const cardMoney = ({ payments }: ExchangeSettlement, currency: string) => {
  const card = payments.find(({ method }) => method === 'card')
  return formatMoney(card?.amountMinor ?? 0, currency)
}

function AtDevice({
  exchange,
  settlement,
  currency,
}: {
  exchange: ExchangeInProgress
  settlement: ExchangeSettlement
  currency: string
}) {
  const [isByHand] = useState(pageTill.drivenDevice.useRefused.getState().isByHand)
  const kind = useTerminal(state => (!isByHand && state.welcome?.cardDevice) || 'manual')
  const answer = (word: DeviceResult) => {
    if (word.says === 'nothing') exchanging.unanswered()
    else if (word.says === 'declined') void exchanging.notCharged()
    else {
      const { says: _charged, ...printed } = word
      void exchanging.charged(printed)
    }
  }
  return (
    <DeviceAnswers
      kind={kind}
      card={{ orderId: exchange.orderId, paymentId: exchange.cardPaymentId ?? '' }}
      chargesItself
      amount={cardMoney(settlement, currency)}
      number={exchange.number}
      why={exchangeText.card.why}
      onWord={answer}
    >
      {exchange.inHand && (
        <p className="text-ink-soft text-meta">
          {tenderText.card.beside(formatMoney(exchange.inHand.amountMinor, currency))}
        </p>
      )}
    </DeviceAnswers>
  )
}

function Declined({
  exchange,
  bill: { totalMinor, currency = '' },
}: {
  exchange: ExchangeInProgress
  bill: Bill
}) {
  const parts = useTender(state => state.parts)
  const cardMinor = dueMinor(parts, totalMinor)
  const card = {
    paymentId: exchange.cardPaymentId,
    cardMinor,
    cashMinor: cashOf(parts).tenderedMinor,
    changeMinor: cashOf(parts, currency).changeMinor,
    currency,
  }
  const onCard = () => payParts([...parts, { method: 'card', amountMinor: cardMinor }])
  return (
    <DeclinedFrame card={card} onCard={onCard}>
      <Instead
        card={card}
        onCash={cash => payParts(withCashInstead(parts, cash, currency))}
        onCard={onCard}
        onLetGo={leaveExchange}
        onBack={() => showPanel('notes')}
      >
        {tenderText.card.letGo}
      </Instead>
    </DeclinedFrame>
  )
}

/** Shown if the card was charged but the exchange was refused. The charge stays on screen until it is resolved. */
function Charged({ settlement, currency }: { settlement: ExchangeSettlement; currency: string }) {
  const { card, keys } = exchangeText
  const again = () => void exchanging.charged()
  useOwnKeys({ Enter: again }, true)
  // With an integrated card terminal, the refund is made from the strip, so the cashier must not also make it manually.
  const isDriven = useTerminal(state => isIntegrated(state.welcome?.cardDevice))
  return (
    <CardFrame
      icon={<CreditCard size={18} aria-hidden className="text-accent" />}
      title={card.isCharged(cardMoney(settlement, currency))}
      why={isDriven ? card.isDrivenWhy : card.isChargedWhy}
    >
      <Button kind="primary" size="tender" keys={keys.enter} onClick={again}>
        <span className="grow text-left">{card.again}</span>
      </Button>
      <Button size="touch" onClick={() => void exchanging.notCharged()}>
        {isDriven ? card.giveBack : card.givenBack}
      </Button>
    </CardFrame>
  )
}
