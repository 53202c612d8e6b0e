import { useState } from 'react'
import type { InvitationsState } from '#shared/tills/invitations-contract'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { FailureCallout } from '../../ui/failure-callout'
import { tillsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const text = tillsText.level
const raise = async () => void (await terminal.settings.raiseLevel({}))

/** The house's level, and the step that raises it once every till is updated. */
export function LevelCard({ state: { level, tills } }: { state: InvitationsState }) {
  const [isAsking, setAsking] = useState(false)
  const { state, busy, run } = useAction(raise)
  const { house, release, olderTills } = level
  const stopped = tills.filter(till => !till.running).map(till => till.terminalId ?? till.computer)
  const mayRise = house < release && olderTills.length === 0
  return (
    <Card title={text.title}>
      <div className="grid justify-items-start gap-3 p-4">
        <p role="status" className="text-ink-soft">
          {house < release
            ? text.below(house, release)
            : house > release
              ? text.above(house)
              : text.reached(house)}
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
              <Button kind="danger" busy={busy} onClick={() => run()}>
                {text.confirm(release)}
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
