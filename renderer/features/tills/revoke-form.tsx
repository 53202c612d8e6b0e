import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { FailureCallout } from '../../ui/failure-callout'
import { tillsText as text } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const revoke = async (id: string) => void (await terminal.invitations.revoke({ id }))

/** Confirms revoking a till's access, below a warning about the consequences. */
export function RevokeForm({ id, till, onEnd }: { id: string; till: string; onEnd(): void }) {
  const { state, busy, run } = useAction(revoke)
  return (
    <div className="grid gap-3 bg-sunken px-4 py-3">
      <p className="text-ink-soft">{text.warning(till)}</p>
      <FailureCallout state={state} />
      <div className="flex gap-2">
        <Button kind="danger" busy={busy} autoFocus onClick={async () => (await run(id)) && onEnd()}>
          {text.confirm(till)}
        </Button>
        <Button kind="quiet" onClick={onEnd}>
          {text.keep}
        </Button>
      </div>
    </div>
  )
}
