import { useEffect, useState } from 'react'
import type { OwedToCard } from '#shared/cards/contract'
import { abortCardTask, followCardDesk, useCardDesk } from '../../stores/card-terminal'
import { terminal } from '../../transport'
import { Banner } from '../../ui/banner'
import { KeyedButton } from '../../ui/keyed-button'
import { formatMoney } from '../../ui/text'
import { cardProblemSentence } from '../../ui/text/card-terminal'
import { failureSentence } from '../../ui/text/failures'
import { cardTerminalText as text } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

/** On a till with an integrated card terminal, shows pending card refunds and lost receipts on every screen. */
export function CardTerminalStrip() {
  useEffect(followCardDesk, [])
  const { running, owed, given, unprinted } = useCardDesk()
  const [read, setRead] = useState<string>()
  const print = useAction(async () => void (await terminal.cardTerminal.printAgain({})))
  const going = owed.find(({ taskId }) => taskId === running?.taskId)
  if (going && running)
    return (
      <Banner
        tone="warn"
        title={text.givingBack(moneyOf(going), going.number)}
        actions={
          <KeyedButton keys="Shift+F9" onPress={() => abortCardTask(going.taskId)}>
            {text.abort}
          </KeyedButton>
        }
      >
        {whichCard(going)}
        {text.statuses[running.status]}
      </Banner>
    )
  const last = owed.at(-1)
  if (last) return <Owed key={last.taskId} owed={last} more={owed.length - 1} />
  if (given && given.taskId !== read)
    return (
      <Banner
        tone="ok"
        title={text.given(moneyOf(given), given.number)}
        actions={
          <KeyedButton keys="Shift+F9" onPress={() => setRead(given.taskId)}>
            {text.close}
          </KeyedButton>
        }
      >
        {text.givenWhy}
      </Banner>
    )
  if (unprinted === 0) return null
  return (
    <Banner
      tone="warn"
      title={text.unprinted}
      actions={
        <KeyedButton keys="Ctrl+F9" onPress={() => void print.run()}>
          {text.printAgain}
        </KeyedButton>
      }
    />
  )
}

const moneyOf = ({ amountMinor, currency }: OwedToCard) => formatMoney(amountMinor, currency)
const whichCard = ({ cardLastFour }: OwedToCard) => cardLastFour && `${text.card(cardLastFour)} `

/** A prompt opened by a shortcut has no focus to lose, so it closes after this timeout. */
const askedMs = 10_000

function Owed({ owed, more }: { owed: OwedToCard; more: number }) {
  const { taskId, number, isInterac } = owed
  const [isAsked, setAsked] = useState(false)
  useEffect(() => {
    if (!isAsked) return
    const timer = setTimeout(() => setAsked(false), askedMs)
    return () => clearTimeout(timer)
  }, [isAsked])
  const act = useAction(async (how: 'giveBack' | 'givenByHand') => {
    await terminal.cardTerminal[how]({ taskId })
  })
  return (
    <Banner
      tone="warn"
      title={text.owed(moneyOf(owed), number)}
      actions={
        <>
          <KeyedButton
            keys={isAsked ? 'Ctrl+F9' : 'Ctrl+F10'}
            onPress={() => (isAsked || isInterac ? void act.run('givenByHand') : setAsked(true))}
            onBlur={() => setAsked(false)}
          >
            {isInterac ? text.byHandTask.later : isAsked ? text.byHandSure : text.byHand}
          </KeyedButton>
          <KeyedButton
            kind="primary"
            keys="Shift+F10"
            busy={act.busy}
            onPress={() => void act.run('giveBack')}
          >
            {text.giveBack}
          </KeyedButton>
        </>
      }
    >
      {whichCard(owed)}
      {act.state.status === 'failed' ? failureSentence(act.state.failure).what : whyOf(owed)}
      {more > 0 && ` ${text.more(more)}`}
    </Banner>
  )
}

function whyOf({ outcome }: OwedToCard): string {
  if (!outcome) return text.owedWhy
  if (outcome.is !== 'not-done') return text.givenUnknown
  const { what, next } = cardProblemSentence(outcome)
  return `${what} ${next}`
}
