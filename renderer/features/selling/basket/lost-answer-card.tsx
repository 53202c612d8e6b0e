import { CircleAlert, Clock } from 'lucide-react'
import { payments } from '../../../sale/page-till'
import type { CurrentSale, PaymentAttempt } from '../../../sale/payment/sale'
import { Button } from '../../../ui/button'
import { counterText, formatMoney, tenderText } from '../../../ui/text'
import { sellAgain } from '../acts'
import { LostCard, Questions } from './lost-card'

type UnconfirmedSale = CurrentSale & { step: 'checking' | 'not-sold' }

/** Shown when a sale's response is lost: the known facts, the progress of the check, and what to do about the money. */
export function LostAnswerCard({ sale, canSellAgain }: { sale: UnconfirmedSale; canSellAgain: boolean }) {
  return (
    <div className="shrink-0 p-3">
      {sale.step === 'checking' ? (
        <Checking attempt={sale.attempt} />
      ) : (
        <NotSold attempt={sale.attempt} canSellAgain={canSellAgain} />
      )}
    </div>
  )
}

function Checking({ attempt }: { attempt: PaymentAttempt }) {
  return (
    <LostCard
      tone="warn"
      icon={<Clock size={16} aria-hidden />}
      title={counterText.checkingTitle}
      why={counterText.checkingWhy}
    >
      <Attempted attempt={attempt} />
      <Questions id={attempt.orderId} sentAt={attempt.sentAt} />
      <p className="bg-sunken px-3 py-2">
        <strong className="font-semibold">
          {attempt.tenderedMinor > 0 ? counterText.keepMoney : tenderText.lost.wait}
        </strong>{' '}
        {attempt.tenderedMinor > 0
          ? counterText.keepMoneyWhy(attempt.tenderedMinor, attempt.currency)
          : tenderText.lost.whatFollows[attempt.way]}
      </p>
    </LostCard>
  )
}

function NotSold({ attempt, canSellAgain }: { attempt: PaymentAttempt; canSellAgain: boolean }) {
  // Only a cash sale can be retried directly, because an amount meant for a card must not be recorded as cash.
  const isCash = attempt.way === 'cash'
  return (
    <LostCard
      tone="danger"
      icon={<CircleAlert size={16} aria-hidden />}
      title={counterText.notSoldTitle}
      why={counterText.notSoldWhy}
    >
      <Attempted attempt={attempt} />
      <p className="px-3 py-2">
        <strong className="block text-title">
          {counterText.giveBack(attempt.tenderedMinor, attempt.currency)}
        </strong>
        {canSellAgain && isCash && counterText.orSellAgain}
      </p>
      <div className="flex flex-wrap gap-1.5 bg-sunken p-2 *:grow">
        <Button kind="primary" size="touch" keys={counterText.keys.enter} onClick={payments.moneyReturned}>
          {counterText.moneyReturned}
        </Button>
        {canSellAgain && isCash && (
          <Button size="touch" onClick={() => sellAgain(attempt.tenderedMinor)}>
            {counterText.sellAgain}
          </Button>
        )}
      </div>
    </LostCard>
  )
}

function Attempted({ attempt }: { attempt: PaymentAttempt }) {
  return (
    <p className="flex justify-between gap-3 border-line border-b px-3 py-2 font-semibold">
      <span className="truncate">{attempt.label}</span>
      <span className="shrink-0">
        {tenderText.lost.of[attempt.way](formatMoney(attempt.totalMinor, attempt.currency))}
      </span>
    </p>
  )
}
