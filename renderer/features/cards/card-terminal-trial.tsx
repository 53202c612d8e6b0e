import { useState } from 'react'
import type { Input } from '#shared/contract/service'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { CardProblemCallout } from '../../ui/card-terminal-day'
import { FailureCallout } from '../../ui/failure-callout'
import { cardTerminalText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const text = cardTerminalText.settings
type CardTestSettings = Input<'cardTerminal', 'test'>['terminal']

/** Tests the card terminal with `settings`, even if they are unsaved. `settings` is undefined while any field is invalid. */
export function CardTerminalTrial({ settings }: { settings: CardTestSettings | undefined }) {
  const [answer, setAnswer] = useState<Awaited<ReturnType<typeof terminal.cardTerminal.test>>>()
  const test = useAction(async (wanted: CardTestSettings) => {
    setAnswer(undefined)
    setAnswer(await terminal.cardTerminal.test({ terminal: wanted }))
  })
  return (
    <div className="grid content-start gap-2">
      <Button
        className="justify-self-start"
        disabled={!settings}
        busy={test.busy}
        onClick={() => settings && void test.run(settings)}
      >
        {text.test}
      </Button>
      {answer?.is === 'ready' && <Callout tone="ok" title={text.ready(answer.deviceId)} />}
      {answer?.is === 'not-done' && <CardProblemCallout outcome={answer} />}
      <FailureCallout state={test.state} />
    </div>
  )
}
