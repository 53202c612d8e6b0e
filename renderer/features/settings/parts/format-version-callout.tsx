import { useState } from 'react'
import { mayCall } from '#shared/users/roles'
import { useUser } from '../../../stores/session'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { FailureCallout } from '../../../ui/failure-callout'
import { eventsText, tillsText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'

const text = eventsText.priceTypes
const raise = async () => void (await terminal.settings.raiseFormatVersion({}))

/** Explains `why` a price or plan needs a higher data format version. An admin can upgrade without leaving the page. */
export function FormatVersionCallout({ why, onRaised }: { why: string; onRaised?(): unknown }) {
  const isAdmin = mayCall('admin', useUser()?.role)
  const [isAsking, setAsking] = useState(false)
  const { state, busy, run } = useAction(raise)
  return (
    <>
      <Callout tone="warn" title={text.notRaised}>
        <p>{why}</p>
        {isAsking && <p className="pt-2 text-ink">{tillsText.level.warning}</p>}
        <div className="flex gap-2 pt-2 empty:hidden">
          {isAdmin && (
            <Button size="small" onClick={() => setAsking(!isAsking)}>
              {isAsking ? text.cancel : tillsText.level.ask}
            </Button>
          )}
          {isAsking && (
            <Button
              size="small"
              kind="primary"
              busy={busy}
              onClick={async () => (await run()) && onRaised?.()}
            >
              {text.raise}
            </Button>
          )}
        </div>
      </Callout>
      <FailureCallout state={state} />
    </>
  )
}
