import type { Lock } from '#shared/backups/recovery'
import { Refusal } from '#shared/contract/refusals'
import { Callout } from './banner'
import { failureSentence } from './text/failures'

/** Stands in place of the acts that a restore has locked, with the words of their refusal. */
export function LockedCallout({ kind }: Pick<Lock, 'kind'>) {
  const { what, next } = failureSentence(new Refusal('LOCKED_AFTER_RESTORE', { kind }))
  return (
    <Callout tone="warn" title={what}>
      {next}
    </Callout>
  )
}
