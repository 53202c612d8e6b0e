import { type ReactNode, useState } from 'react'
import type { ClosedCardDay } from '#shared/contract/card-terminal'
import type { Input } from '#shared/contract/service'
import type { NotDone } from '#shared/domain/card-terminal'
import { newId } from '#shared/domain/ids'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { FailureCallout } from '../../../ui/failure-callout'
import { formatMoney } from '../../../ui/text'
import { cardProblemSentence } from '../../../ui/text/card-terminal'
import { cardTerminalText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'

type Settings = Input<'cardTerminal', 'test'>['terminal']

/** Tests the terminal of `settings`, if they are valid, and closes the day of the saved one. */
export function CardTerminalActs({
  settings,
  isSaved,
}: {
  settings: Settings | undefined
  isSaved: boolean
}) {
  const [told, setTold] = useState<ReactNode>()
  /** Kept until the day is closed, so that a second try cannot close a second day. */
  const [operationId, setOperationId] = useState(newId)
  const test = useAction(async (wanted: Settings) => {
    setTold(undefined)
    const answer = await terminal.cardTerminal.test({ terminal: wanted })
    setTold(
      answer.is === 'ready' ? (
        <Callout tone="ok" title={text.settings.ready(answer.deviceId)} />
      ) : (
        <Problem outcome={answer} />
      ),
    )
  })
  const close = useAction(async () => {
    setTold(undefined)
    const day = await terminal.cardTerminal.endOfDay({ operationId })
    if (day.outcome.is === 'done') setOperationId(newId())
    setTold(<ClosedDay {...day} />)
  })
  const question = (
    <Callout tone="warn" title={text.day.sure}>
      <p>{text.day.sureWhy}</p>
      <Button className="mt-1.5" onClick={() => void close.run()}>
        {text.day.confirm}
      </Button>
    </Callout>
  )
  return (
    <div className="col-span-2 grid gap-3">
      <div className="flex gap-2">
        <Button disabled={!settings} busy={test.busy} onClick={() => settings && void test.run(settings)}>
          {text.settings.test}
        </Button>
        <Button disabled={!isSaved} busy={close.busy} onClick={() => setTold(question)}>
          {text.day.close}
        </Button>
      </div>
      {told}
      <FailureCallout state={close.state.status === 'failed' ? close.state : test.state} />
    </div>
  )
}

function Problem({ outcome }: { outcome: NotDone }) {
  const { what, next } = cardProblemSentence(outcome)
  return (
    <Callout tone="danger" title={what}>
      {next}
    </Callout>
  )
}

function ClosedDay({ outcome, currency, tillMinor }: ClosedCardDay) {
  if (outcome.is === 'not-done') return <Problem outcome={outcome} />
  if (outcome.is === 'unknown') return <Callout tone="warn" title={text.day.unknown} />
  if (!outcome.totals) return <Callout tone="ok" title={text.day.closedPlain} />
  const { totalMinor, brands } = outcome.totals
  const money = (minor: number) => formatMoney(minor, currency)
  const isEven = totalMinor === tillMinor
  return (
    <Callout tone={isEven ? 'ok' : 'warn'} title={text.day.closed(money(totalMinor))}>
      {brands.map(({ brand, count, totalMinor: minor }) => (
        <p key={brand}>{text.day.brand(brand, count, money(minor))}</p>
      ))}
      <p>{isEven ? text.day.even : text.day.uneven(money(tillMinor))}</p>
    </Callout>
  )
}
