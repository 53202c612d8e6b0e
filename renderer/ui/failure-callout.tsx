import { Callout } from './banner'
import { failureSentence } from './text/failures'
import type { ActionState } from './use-action'

/** Explains why an action failed and what to do next. Renders nothing if the action has not failed. */
export function FailureCallout({ state }: { state: ActionState }) {
  if (state.status !== 'failed') return null
  const { what, next } = failureSentence(state.failure)
  return (
    <Callout tone="danger" title={what}>
      {next}
    </Callout>
  )
}
