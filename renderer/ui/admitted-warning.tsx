import { Callout } from './banner'
import { laterText } from './text/later'

/** Warns that a step is about to take back tickets that have been admitted. */
export function AdmittedWarning({ count = 0, className }: { count: number | undefined; className?: string }) {
  const { usedTickets, takingUsed } = laterText.doorText
  if (count === 0) return null
  return (
    <div className={className}>
      <Callout tone="warn" title={usedTickets(count)}>
        {takingUsed}
      </Callout>
    </div>
  )
}
