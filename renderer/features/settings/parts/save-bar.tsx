import type { ReactNode } from 'react'
import { isRefusal } from '#shared/contract/refusals'
import { useIsEnabled } from '../../../stores/terminal'
import { FailureCallout } from '../../../ui/failure-callout'
import type { ActionState } from '../../../ui/use-action'

/** The bar under a form, with its state and buttons. Always shown, so that the layout does not shift. */
export function SaveBar({
  label,
  says,
  state,
  above,
  children,
}: {
  label: string
  says: ReactNode
  state: ActionState
  /** Confirmation prompts shown above the bar. */
  above?: ReactNode
  children: ReactNode
}) {
  const isSwitchedOn = useIsEnabled()
  const isOutdated = isSwitchedOn && state.status === 'failed' && isRefusal(state.failure, 'HOUSE_NOT_RAISED')
  return (
    <section aria-label={label} className="shrink-0 border-line border-t bg-surface px-4 py-2.5">
      {above && <div className="grid grid-cols-1 gap-2 pb-2.5 empty:hidden">{above}</div>}
      {state.status === 'failed' && !isOutdated && (
        <div className="pb-2.5">
          <FailureCallout state={state} />
        </div>
      )}
      <div className="flex items-center gap-2">
        <p role="status" className="min-w-0 grow truncate text-ink-soft">
          {says}
        </p>
        {children}
      </div>
    </section>
  )
}
