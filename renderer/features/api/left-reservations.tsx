import { useState } from 'react'
import type { KeyReservations } from '#shared/api/keys-contract'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { FailureCallout } from '../../ui/failure-callout'
import { programsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const text = programsText.left

/** Offers to release reservations made with revoked keys, for as long as any remain. */
export function LeftReservations({
  left,
  onChanged,
}: {
  left: readonly KeyReservations[]
  onChanged(): void
}) {
  const [released, setReleased] = useState<KeyReservations>()
  const release = useAction(async (name: string) => {
    setReleased(await terminal.apiKeys.releaseUnpaid({ name }).finally(onChanged))
  })
  return (
    <>
      {left.map(({ name, orders, places }) => (
        <Callout key={name} tone="warn" title={text.title(name, orders, places)}>
          <span className="mt-1.5 flex">
            <Button
              busy={release.busy}
              onClick={() => confirmIfNeeded(text.question(name), () => release.run(name))}
            >
              {text.release}
            </Button>
          </span>
        </Callout>
      ))}
      <ConfirmPrompt answers={text.answers} />
      <FailureCallout state={release.state} />
      {released && <Callout tone="ok" title={text.released(released.places)} />}
    </>
  )
}
