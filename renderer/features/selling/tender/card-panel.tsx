import { Check, CircleHelp, CreditCard } from 'lucide-react'
import { isIntegrated } from '#shared/cards/card-device'
import { cardDevice, devicePayments, useAsking } from '../../../sale/page-till'
import type { DevicePayment } from '../../../sale/payment/device-payment'
import type { CurrentSale, DeviceStatus } from '../../../sale/payment/sale'
import { useCardDesk } from '../../../stores/card-terminal'
import { useTimeZone } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { clockTime } from '../../../ui/dates'
import { useHelpTopic } from '../../../ui/help-topic'
import { loadedLater, Nothing } from '../../../ui/loaded-later'
import { formatMoney, tenderText } from '../../../ui/text'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { CardFrame } from './card-frame'
import { DeclinedFrame, Instead } from './declined'
import { DeviceAnswers } from './device-answers'
import { SplitPanel } from './later-panels'
import { counterTendersOf } from './split'
import { useTender } from './tender-store'

const text = tenderText.card
const Undecided = loadedLater('Undecided', () => import('./driven-card'), Nothing)

/** A card payment: instructions for the device, its result, and the next steps. */
export function CardPanel({ sale }: { sale: CurrentSale & { step: 'device' | 'settling' } }) {
  useHelpTopic('counter/selling#take-a-card-payment')
  const { payment } = sale
  const isUndecided = useCardDesk(({ undecided }) => undecided === payment.paymentId)
  if (sale.step === 'settling') return <Settling payment={payment} operationId={sale.word.operationId} />
  if (sale.is === 'declined') return <Declined payment={payment} />
  if (sale.is === 'unanswered')
    return isUndecided ? (
      <Undecided card={payment} amount={cardMoney(payment)} />
    ) : (
      <WasItCharged payment={payment} />
    )
  const { paymentId, number, cashMinor, currency } = payment
  return (
    <DeviceAnswers
      key={paymentId}
      kind={cardDevice.kind}
      card={payment}
      amount={cardMoney(payment)}
      number={number}
      onWord={cardDevice.answer}
    >
      <CardsOfSale payment={payment} is="asking" />
      {cashMinor > 0 && (
        <p className="text-ink-soft text-meta">{text.beside(formatMoney(cashMinor, currency))}</p>
      )}
    </DeviceAnswers>
  )
}

const cardMoney = ({ cardMinor, currency }: DevicePayment) => formatMoney(cardMinor, currency)

/**
 * Shows the progress of a payment with several cards: first the cards already charged, then the current card (whose
 * status is `is`), then the remaining cards.
 */
function CardsOfSale({ payment, is }: { payment: DevicePayment; is: DeviceStatus }) {
  const { cards, currency } = payment
  if (cards.length < 2) return null
  const openLook = is === 'asking' ? 'font-semibold text-accent' : 'font-semibold text-warn'
  const asked = cards.findIndex(({ isCharged }) => !isCharged)
  return (
    <ol
      aria-label={text.cards}
      className="grid max-h-21.5 grid-cols-[repeat(auto-fit,minmax(--spacing(24),1fr))] gap-1.5 overflow-y-auto"
    >
      {cards.map(({ amountMinor, isCharged }, n) => {
        const Icon = isCharged ? Check : CreditCard
        const look = isCharged ? 'text-ok' : n === asked ? openLook : 'text-ink-faint'
        return (
          <li
            // biome-ignore lint/suspicious/noArrayIndexKey: cards have no names of their own, and keep their places.
            key={n}
            className={`min-w-0 rounded-control border border-line bg-surface px-2.5 py-1 text-meta leading-3.75 ${look}`}
          >
            <span className="flex items-center gap-1.5 tabular-nums">
              <Icon size={14} aria-hidden className="shrink-0" />
              {formatMoney(amountMinor, currency)}
            </span>
            <span className="block pl-5">
              {isCharged ? text.cardIs.charged : n === asked ? text.cardIs[is] : text.cardIs.next}
            </span>
          </li>
        )
      })}
    </ol>
  )
}

function Declined({ payment }: { payment: DevicePayment }) {
  const { cardMinor, cards, currency } = payment
  const inParts = useTender(({ panel }) => panel === 'split' || panel === 'gift')
  const chargedMinor = cards.reduce((sum, card) => (card.isCharged ? sum + card.amountMinor : sum), 0)
  return (
    <DeclinedFrame card={payment} onCard={devicePayments.askAgain}>
      <CardsOfSale payment={payment} is="declined" />
      {inParts ? (
        <SplitPanel
          useTender={useTender}
          totalMinor={cardMinor}
          spareMinor={payment.changeMinor}
          currency={currency}
          isShown
          isBusy={false}
          onPay={parts => void devicePayments.payInstead(counterTendersOf(parts))}
        />
      ) : (
        <Instead
          card={payment}
          onCash={cash => void devicePayments.payInstead([cash])}
          onCard={devicePayments.askAgain}
          onLetGo={() => void devicePayments.say('not-charged')}
        >
          <span>{payment.isCollected ? text.stayReserved : text.letGo}</span>
          {chargedMinor > 0 && (
            <span className="font-normal text-meta">
              {text.goesBack(formatMoney(chargedMinor, currency))}
            </span>
          )}
        </Instead>
      )}
    </DeclinedFrame>
  )
}

function WasItCharged({ payment }: { payment: DevicePayment }) {
  const timeZone = useTimeZone()
  const yes = () => void devicePayments.say('charged')
  const due = () => void devicePayments.say('refund-due')
  const askAgain = isIntegrated(cardDevice.kind) ? devicePayments.findOut : undefined
  const root = useOwnKeys(
    { 'Alt+Y': yes, 'Alt+N': devicePayments.declined, 'Alt+R': due, F9: askAgain },
    true,
  )
  const isLast = payment.cards.filter(({ isCharged }) => !isCharged).length < 2
  return (
    <CardFrame
      root={root}
      tone="warn"
      icon={<CircleHelp size={18} aria-hidden className="text-warn" />}
      title={text.wasIt(cardMoney(payment))}
      why={text.wasItWhy(payment.number, clockTime(payment.begunAt, timeZone))}
    >
      <p className="truncate font-semibold">{payment.label}</p>
      <CardsOfSale payment={payment} is="unanswered" />
      {payment.cashMinor > 0 && (
        <p className="font-semibold text-meta">
          {text.besideUnanswered(formatMoney(payment.cashMinor, payment.currency))}
        </p>
      )}
      <Answer
        keys="Alt+Y"
        name={text.yes}
        hint={isLast ? text.yesHint : text.yesNextHint}
        kind="primary"
        onClick={yes}
      />
      <Answer keys="Alt+N" name={text.no} hint={text.noHint} onClick={devicePayments.declined} />
      <Answer
        keys="Alt+R"
        name={text.dueBack}
        hint={payment.isCollected ? text.reservedHint : text.dueBackHint}
        onClick={due}
      />
      <div className="grid auto-cols-fr grid-flow-col gap-1.5">
        {askAgain && (
          <Button size="touch" keys="F9" onClick={askAgain}>
            {text.findOut}
          </Button>
        )}
        <Button kind="quiet" size="touch" onClick={devicePayments.later}>
          {text.later}
        </Button>
      </div>
    </CardFrame>
  )
}

function Answer(props: {
  keys: string
  name: string
  hint: string
  kind?: 'primary' | 'plain'
  onClick: () => void
}) {
  const { keys, name, hint, kind = 'plain', onClick } = props
  return (
    <Button kind={kind} size="tender" keys={keys} onClick={onClick} className="px-3 text-label">
      <span className="grow text-left">{name}</span>
      <span className="font-normal text-meta">{hint}</span>
    </Button>
  )
}

function Settling({ payment, operationId }: { payment: DevicePayment; operationId: string }) {
  const why = useAsking(operationId)?.why
  return (
    <CardFrame
      icon={<CreditCard size={18} aria-hidden className="text-accent" />}
      title={text.title}
      why={payment.label}
    >
      <CardsOfSale payment={payment} is="asking" />
      {why && <p>{why}</p>}
      <Button kind="primary" size="tender" busy>
        <span className="grow text-left">{text.settling}</span>
        <span className="tabular-nums">{cardMoney(payment)}</span>
      </Button>
    </CardFrame>
  )
}
