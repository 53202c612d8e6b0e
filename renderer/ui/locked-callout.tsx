import type { Lock } from '#shared/backups/recovery'
import { Refusal } from '#shared/contract/refusals'
import { Callout } from './banner'
import { failureSentence } from './text/failures'

/** Shown in place of actions that a restore has locked. Displays their refusal message. */
export function LockedCallout({ kind }: Pick<Lock, 'kind'>) {
  const { what, next } = failureSentence(new Refusal('LOCKED_AFTER_RESTORE', { kind }))
  return (
    <Callout tone="warn" title={what}>
      {next}
    </Callout>
  )
}
