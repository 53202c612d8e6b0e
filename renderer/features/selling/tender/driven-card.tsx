import { CircleAlert, CircleHelp, CreditCard } from 'lucide-react'
import { type ReactNode, useEffect, useRef } from 'react'
import type { NotDone } from '#shared/cards/card-terminal'
import { devicePayments, pageTill } from '../../../sale/page-till'
import type { AskedCard, DeviceResult } from '../../../sale/payment/card-device'
import { abortCardTask, useCardDesk } from '../../../stores/card-terminal'
import { useTerminal } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import type { Chord } from '../../../ui/chord'
import { FailureCallout } from '../../../ui/failure-callout'
import { Spinner } from '../../../ui/spinner'
import { tenderText } from '../../../ui/text'
import { cardProblemSentence } from '../../../ui/text/card-terminal'
import { cardTerminalText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { CardFrame } from './card-frame'

interface AtDrivenProps {
  card: AskedCard
  amount: string
  isReader: boolean
  chargesItself?: boolean
  onWord(word: DeviceResult): void
  children?: ReactNode
}

/** Shows the progress of a payment on the integrated card terminal. The cashier can abort it, but cannot enter its result. */
export function AtDriven({ card, amount, isReader, chargesItself = false, onWord, children }: AtDrivenProps) {
  const status = useCardDesk(({ running }) =>
    running?.taskId === card.paymentId ? running.status : 'working',
  )
  const isSimulated = useCardDesk(desk => desk.isSimulated)
  const abort = () => abortCardTask(card.paymentId)
  const root = useOwnKeys({ Escape: abort })
  useCharge(chargesItself, card, onWord)
  return (
    <CardFrame
      root={root}
      icon={<CreditCard size={18} aria-hidden className="text-accent" />}
      title={text.paying(amount)}
      why={isSimulated ? text.reader.simulatedWhy : text.payingWhy}
    >
      {children}
      <p className="flex min-h-14 items-center gap-2.5 px-3 text-tender">
        <Spinner size={18} />
        {text.statuses[status]}
      </p>
      {isSimulated && <TestCards isAsked={status === 'present-card' || status === 'key-card'} />}
      {isReader && status !== 'key-card' && (
        <Choice
          keys="Alt+P"
          onPress={() => void terminal.cardTerminal.byPhone({ taskId: card.paymentId }).catch(() => {})}
        >
          {text.reader.byPhone}
        </Choice>
      )}
      <Button size="touch" keys="Esc" disabled={status === 'finding-out'} onClick={abort}>
        {text.abort}
      </Button>
    </CardFrame>
  )
}

/** Plays the customer's part at a simulated reader. */
function TestCards({ isAsked }: { isAsked: boolean }) {
  const { state, run } = useAction(async (isGood: boolean) => {
    if (isAsked) await terminal.cardTerminal.presentTestCard({ isGood })
  })
  return (
    <>
      <Choice kind="primary" keys="Alt+Y" onPress={() => void run(true)}>
        {text.reader.goodCard}
      </Choice>
      <Choice keys="Alt+N" onPress={() => void run(false)}>
        {text.reader.declinedCard}
      </Choice>
      <FailureCallout state={state} />
    </>
  )
}

/** Stripe has not said whether the reader took the money, and the cashier cannot answer for it. The till keeps asking. */
export function Undecided({ card: { paymentId }, amount }: { card: AskedCard; amount: string }) {
  useEffect(
    () => () => {
      if (useCardDesk.getState().undecided !== paymentId) devicePayments.findOut()
    },
    [paymentId],
  )
  return (
    <CardFrame
      tone="warn"
      icon={<CircleHelp size={18} aria-hidden className="text-warn" />}
      title={text.reader.undecided(amount)}
      why={text.reader.undecidedWhy}
    >
      <Choice kind="primary" keys="F9" onPress={devicePayments.findOut}>
        {tenderText.card.findOut}
      </Choice>
      <Button size="touch" onClick={devicePayments.later}>
        {tenderText.card.later}
      </Button>
    </CardFrame>
  )
}

/** Charges the card on the terminal. After a reload, the same call attaches to the running charge or returns its outcome. */
function useCharge(isWanted: boolean, { orderId, paymentId }: AskedCard, onWord: AtDrivenProps['onWord']) {
  const latest = useRef(onWord)
  latest.current = onWord
  useEffect(() => {
    if (!isWanted) return
    const left = new AbortController()
    void pageTill.drivenDevice.charge({ orderId, paymentId }, left.signal, true).then(word => {
      if (!left.signal.aborted) latest.current(word)
    })
    return () => left.abort()
  }, [isWanted, orderId, paymentId])
}

/** Shown above the other payment methods: explains why the integrated card terminal did not charge the card. */
export function NotCharged(props: { amount: string; outcome: NotDone; onCard(): void; children: ReactNode }) {
  const isReader = useTerminal(({ welcome }) => welcome?.cardDevice === 'reader')
  const byHand = () => {
    pageTill.drivenDevice.useRefused.setState({ isByHand: true })
    props.onCard()
  }
  const { what, next } = cardProblemSentence(props.outcome)
  return (
    <CardFrame
      tone="warn"
      icon={<CircleAlert size={18} aria-hidden className="text-warn" />}
      title={text.notPaid(props.amount)}
      why={`${what} ${next}`}
    >
      {props.children}
      {isReader && props.outcome.why !== 'declined' && (
        <Choice keys="Alt+H" onPress={byHand}>
          {text.reader.byHand}
        </Choice>
      )}
    </CardFrame>
  )
}

/** A button whose shortcut takes priority over the counter's. */
function Choice({
  onPress,
  ...button
}: {
  keys: Chord
  kind?: 'primary'
  onPress(): void
  children: ReactNode
}) {
  useOwnKeys({ [button.keys]: onPress })
  return <Button size="touch" {...button} onClick={onPress} />
}
