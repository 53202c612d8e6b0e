import { useState } from 'react'
import { newId } from '#shared/base/ids'
import type { NotDone } from '#shared/cards/card-terminal'
import type { ClosedCardDay } from '#shared/cards/contract'
import { terminal } from '../transport'
import { Callout } from './banner'
import { FailureCallout } from './failure-callout'
import { KeyedButton } from './keyed-button'
import { formatMoney } from './text'
import { cardProblemSentence } from './text/card-terminal'
import { cardTerminalText } from './text/later'
import { useAction } from './use-action'

const text = cardTerminalText.day

/** Asks for confirmation, runs the end of day on the card terminal that this till controls, and shows its totals. */
export function CardTerminalDay({ hint }: { hint?: string }) {
  const [told, setTold] = useState<'question' | ClosedCardDay>()
  /** Reused until the day is closed, so that a retry cannot close a second day. */
  const [operationId, setOperationId] = useState(newId)
  const close = useAction(async () => {
    setTold(undefined)
    const day = await terminal.cardTerminal.endOfDay({ operationId })
    if (day.outcome.is === 'done') setOperationId(newId())
    setTold(day)
  })
  const isAsked = told === 'question'
  return (
    <div className="grid content-start gap-2">
      <KeyedButton
        className="justify-self-start"
        keys={isAsked ? 'Alt+Z' : 'Alt+K'}
        busy={close.busy}
        onPress={() => (isAsked ? void close.run() : setTold('question'))}
      >
        {isAsked ? text.confirm : text.close}
      </KeyedButton>
      {isAsked ? (
        <Callout tone="warn" title={text.sure}>
          {text.sureWhy}
        </Callout>
      ) : (
        told && <ClosedDay {...told} />
      )}
      {hint && !told && <p className="text-ink-soft text-meta">{hint}</p>}
      <FailureCallout state={close.state} />
    </div>
  )
}

/** Explains why a card terminal operation failed. */
export function CardProblemCallout({ outcome }: { outcome: NotDone }) {
  const { what, next } = cardProblemSentence(outcome)
  return (
    <Callout tone="danger" title={what}>
      {next}
    </Callout>
  )
}

function ClosedDay({ outcome, currency, tillMinor }: ClosedCardDay) {
  if (outcome.is === 'not-done') return <CardProblemCallout outcome={outcome} />
  if (outcome.is === 'unknown') return <Callout tone="warn" title={text.unknown} />
  if (!outcome.totals) return <Callout tone="ok" title={text.closedPlain} />
  const { totalMinor, brands } = outcome.totals
  const money = (minor: number) => formatMoney(minor, currency)
  const isEven = totalMinor === tillMinor
  return (
    <Callout tone={isEven ? 'ok' : 'warn'} title={text.closed(money(totalMinor))}>
      {brands.map(({ brand, count, totalMinor: minor }) => (
        <p key={brand}>{text.brand(brand, count, money(minor))}</p>
      ))}
      <p>{isEven ? text.even : text.uneven(money(tillMinor))}</p>
    </Callout>
  )
}
