import { useState } from 'react'
import { useProgramme } from '../../../stores/events'
import { setUpDemo } from '../../../stores/session'
import { refreshWelcome, useTerminal } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { worded } from '../../../ui/text'
import { firstStartText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'

async function loadDemo(): Promise<void> {
  try {
    await setUpDemo()
  } finally {
    // Refresh even if another user set up the venue first, since this screen then no longer applies.
    await refreshWelcome()
  }
}

/** Loads the demo venue, which needs no setup, and shows a live count of the items loaded. */
export function DemoVenue() {
  const { state, busy, run } = useAction(loadDemo)
  return (
    <Card title={text.demo} className="self-start">
      <div className="grid gap-4 p-4">
        <p className="text-ink-soft">{text.demoIntro}</p>
        <p className="text-ink-faint text-meta">{text.demoNote}</p>
        <FailureCallout state={state} />
        <Button size="touch" busy={busy} onClick={() => void run()}>
          {busy ? text.demoLoading : text.demoSubmit}
        </Button>
        {busy && <Progress />}
      </div>
    </Card>
  )
}

function Progress() {
  const events = useProgramme().ids.length
  const doing = useTerminal(({ status }) => status?.starting && worded(status.starting))
  const [lastDoing, setLastDoing] = useState<string>()
  // The terminal reports nothing between two steps, so keep showing the last step.
  if (doing !== undefined && doing !== lastDoing) setLastDoing(doing)
  return (
    <p role="status" className="text-ink-soft">
      {lastDoing ?? text.demoProgress(events)}
    </p>
  )
}
