import type { IntegrityCheckState } from '#shared/cluster/integrity-check-contract'
import { classes } from '../../../ui/classes'
import { Meter } from '../../../ui/meter'
import { integrityCheckText as text } from '../../../ui/text/later'

/** The progress of the running integrity check. */
export function Progress({
  done,
  total,
  className,
}: NonNullable<IntegrityCheckState['running']> & { className?: string }) {
  const doing = total === 0 ? text.asking : done < total ? text.reading(done, total) : text.comparing
  return (
    <div className={classes('grid gap-2', className)}>
      <p role="status" className="figures text-label">
        {doing}
      </p>
      <Meter share={total === 0 ? 0 : done / total} tone="accent" />
    </div>
  )
}
