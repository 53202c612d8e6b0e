import { useState } from 'react'
import type { InvitationsState } from '#shared/tills/invitations-contract'
import { useTerminal } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { FailureCallout } from '../../ui/failure-callout'
import { tillsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const text = tillsText.level
const raise = async () => void (await terminal.settings.raiseFormatVersion({}))

/** Upgrades the data format version once every till is updated. Hidden if no upgrade is pending. */
export function FormatVersionCard({ state: { level, tills } }: { state: InvitationsState }) {
  const [isAsking, setAsking] = useState(false)
  const { state, busy, run } = useAction(raise)
  const { house: venue, release, olderTills } = level
  const stopped = tills.filter(till => !till.running).map(till => till.terminalId ?? till.computer)
  const mayRise = venue < release && olderTills.length === 0
  const isSwitchedOn = useTerminal(({ welcome }) => welcome?.isSwitchedOn)
  if (isSwitchedOn && venue <= release && !isAsking) return null
  return (
    <Card title={text.title}>
      <div className="grid justify-items-start gap-3 p-4">
        <p role="status" className="text-ink-soft">
          {venue < release ? text.below : venue > release ? text.above : text.reached}
        </p>
        {olderTills.length > 0 && <p>{text.older(olderTills)}</p>}
        {mayRise && !isAsking && <Button onClick={() => setAsking(true)}>{text.ask}</Button>}
        {mayRise && isAsking && (
          <>
            <p>
              {text.warning} {stopped.length > 0 && text.stopped(stopped)}
            </p>
            <FailureCallout state={state} />
            <div className="flex gap-2">
              <Button kind="primary" busy={busy} onClick={() => run()}>
                {text.confirm}
              </Button>
              <Button kind="quiet" autoFocus onClick={() => setAsking(false)}>
                {tillsText.cancel}
              </Button>
            </div>
          </>
        )}
      </div>
    </Card>
  )
}
