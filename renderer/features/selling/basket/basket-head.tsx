import { Trash2 } from 'lucide-react'
import { basketActs, notify, useTill } from '../../../sale/page-till'
import { type Bill, isNumbered, seasonsInWords } from '../../../sale/rules/bill'
import type { DisplayedBasket } from '../../../stores/baskets'
import { Button, IconButton } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { CountdownRing, formatCountdown, useCountdown } from '../../../ui/countdown'
import { basketText, counterText } from '../../../ui/text'
import { failureSentence } from '../../../ui/text/failures'
import { useAction } from '../../../ui/use-action'
import { inTurn } from '../keys/in-turn'
import { keyOf } from '../keys/keys'
import { letGo } from '../letting-go'

/** Shows the ticket count and the remaining hold time. */
export function BasketHead({ bill, basket }: { bill: Bill; basket: DisplayedBasket | undefined }) {
  // Pending seats are not counted. Until the first one is held, only keep the space.
  if (bill.itemCount === 0)
    return (
      <h2 className="h-9 shrink-0">
        <span className="sr-only">{counterText.basket}</span>
      </h2>
    )
  const onlySeats = basket?.lines.every(isNumbered) === true && basket.lines.length === bill.ticketCount
  return (
    <header className="flex min-h-9 shrink-0 flex-wrap items-center gap-x-2 px-4">
      <h2 className="text-panel">
        {bill.ticketCount === 0
          ? bill.goods.every(({ kind }) => kind === 'donation')
            ? basketText.goods.donation
            : basketText.goods.count(bill.goods.length)
          : (seasonsInWords(bill) ?? (onlySeats ? counterText.seats : counterText.tickets)(bill.ticketCount))}
      </h2>
      {basket ? (
        <HoldRing basket={basket} />
      ) : (
        <p className="grow text-ink-faint text-meta">{bill.ticketCount > 0 && counterText.notHeld}</p>
      )}
      <IconButton
        label={basket ? counterText.releaseAll : counterText.clearAll}
        size="small"
        className="-mr-2"
        onClick={() => inTurn(letGo)}
      >
        <Trash2 size={16} aria-hidden />
      </IconButton>
    </header>
  )
}

/** A full ring represents the default hold of ten minutes. Longer holds also start with a full ring. */
const fullRingMs = 10 * 60_000
const soonMs = 120_000
const nowMs = 30_000

function HoldRing({ basket }: { basket: DisplayedBasket }) {
  const leftMs = useCountdown(basket.deadlineAt)
  const isNow = leftMs < nowMs
  return (
    <>
      {isNow && (
        <p className="order-last basis-full pb-2 font-semibold text-danger text-label">
          {counterText.holdEndsSoon}
        </p>
      )}
      <div
        role="timer"
        aria-label={counterText.timeLeft}
        className={classes(
          'ml-auto flex items-center gap-1.5 text-label tabular-nums',
          isNow ? 'text-danger' : leftMs < soonMs && 'text-warn',
        )}
      >
        <CountdownRing leftMs={leftMs} totalMs={Math.max(fullRingMs, leftMs)} />
        {formatCountdown(leftMs)}
      </div>
      <ExtendButton isUrgent={leftMs < soonMs} />
    </>
  )
}

/** Restarts the basket's hold time. */
export async function extendBasket(): Promise<void> {
  try {
    await basketActs.extend()
  } catch (failure) {
    notify({ tone: 'warn', ...failureSentence(failure) })
  }
}

function ExtendButton({ isUrgent }: { isUrgent: boolean }) {
  const isOpen = useTill(state => state.sale.step === 'open')
  const { busy, run } = useAction(extendBasket)
  return (
    <Button
      size="small"
      kind={isUrgent ? 'danger' : 'plain'}
      keys={keyOf('extend')}
      keyTip={isUrgent ? undefined : 'below'}
      busy={busy}
      disabled={!isOpen}
      onClick={() => void run()}
    >
      {basketText.extend}
    </Button>
  )
}
