import type { ApiKey } from '#shared/api/api-keys'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { FailureCallout } from '../../ui/failure-callout'
import { reveal } from '../../ui/reveal'
import { formatMoney } from '../../ui/text'
import { programsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useRead } from '../../ui/use-latest'

const text = programsText.revoking

interface RevokeQuestionProps {
  of: ApiKey
  reservedPlaces: number
  onRevoked(): void
  onKept(): void
}

/** Explains what revoking a key does and does not cancel. A stolen key can be revoked without waiting for the counts to load. */
export function RevokeQuestion({
  of: { keyId, name },
  reservedPlaces,
  onRevoked,
  onKept,
}: RevokeQuestionProps) {
  const { answer, state } = useRead(() => terminal.apiKeys.unfinished({ keyId }), keyId)
  const revoke = useAction(() => terminal.apiKeys.revoke({ keyId }).then(onRevoked))
  return (
    <>
      <Callout tone="warn" title={text.question(name)}>
        {!answer && state.status !== 'failed' && <p>{text.counting}</p>}
        {answer && answer.heldPlaces > 0 && <p>{text.held(answer.heldPlaces)}</p>}
        {reservedPlaces > 0 && <p>{text.reserved(reservedPlaces)}</p>}
        {answer?.owed.map(({ currency, refunds, amountMinor }) => (
          <p key={currency}>{text.owed(refunds, formatMoney(amountMinor, currency))}</p>
        ))}
        <span className="mt-1.5 flex flex-wrap gap-1.5">
          <Button kind="danger" busy={revoke.busy} onClick={() => void revoke.run()}>
            {text.yes}
          </Button>
          <Button autoFocus onClick={onKept}>
            {text.no}
          </Button>
        </span>
      </Callout>
      <FailureCallout state={state} />
      <FailureCallout state={revoke.state} />
      {/* The prompt grows when the counts arrive. */}
      <div key={state.status} ref={reveal} />
    </>
  )
}
