import { CircleAlert, CreditCard } from 'lucide-react'
import { type ReactNode, useEffect, useRef } from 'react'
import type { NotDone } from '#shared/cards/card-terminal'
import { pageTill } from '../../../sale/page-till'
import type { AskedCard, DeviceResult } from '../../../sale/payment/card-device'
import { abortCardTask, useCardDesk } from '../../../stores/card-terminal'
import { Button } from '../../../ui/button'
import { Spinner } from '../../../ui/spinner'
import { cardProblemSentence } from '../../../ui/text/card-terminal'
import { cardTerminalText as text } from '../../../ui/text/later'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { CardFrame } from './card-frame'

interface AtDrivenProps {
  card: AskedCard
  amount: string
  chargesItself?: boolean
  onWord(word: DeviceResult): void
  children?: ReactNode
}

/** Shows the progress of a payment on the integrated card terminal. The cashier's only option is to abort it. */
export function AtDriven({ card, amount, chargesItself = false, onWord, children }: AtDrivenProps) {
  const status = useCardDesk(({ running }) =>
    running?.taskId === card.paymentId ? running.status : 'working',
  )
  const abort = () => abortCardTask(card.paymentId)
  const root = useOwnKeys({ Escape: abort })
  useCharge(chargesItself, card, onWord)
  return (
    <CardFrame
      root={root}
      icon={<CreditCard size={18} aria-hidden className="text-accent" />}
      title={text.paying(amount)}
      why={text.payingWhy}
    >
      {children}
      <p className="flex min-h-14 items-center gap-2.5 px-3 text-tender">
        <Spinner size={18} />
        {text.statuses[status]}
      </p>
      <Button size="touch" keys="Esc" disabled={status === 'finding-out'} onClick={abort}>
        {text.abort}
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
export function NotCharged(props: { amount: string; outcome: NotDone; children: ReactNode }) {
  const { what, next } = cardProblemSentence(props.outcome)
  return (
    <CardFrame
      tone="warn"
      icon={<CircleAlert size={18} aria-hidden className="text-warn" />}
      title={text.notPaid(props.amount)}
      why={`${what} ${next}`}
    >
      {props.children}
    </CardFrame>
  )
}
