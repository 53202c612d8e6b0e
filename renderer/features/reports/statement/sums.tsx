import type { SettlementDraft } from '#shared/drawers/settlement'
import { classes } from '../../../ui/classes'
import { FigureName } from '../figure-name'
import { moneyText } from '../rules/value-text'
import { stepsToDue, stepsToNet } from './calculation'

export interface SettlementTotalsProps {
  of: SettlementDraft
  /** The earlier settlement and supplements. */
  before: readonly SettlementDraft[]
  /** If true, the calculation stops at the net amount. */
  lacksTerms?: boolean
}

const looks = {
  sum: 'border-line-strong border-t pt-1 font-semibold last:text-panel',
  aside: 'pl-4 text-ink-soft',
}

/** The calculation, line by line. */
export function Sums({ of, before, lacksTerms }: SettlementTotalsProps) {
  const steps = [...stepsToNet([...before, of]), ...(lacksTerms ? [] : stepsToDue(of, before))]
  return (
    <dl className="grid break-inside-avoid gap-1">
      {[...steps.entries()].map(([n, [name, minor, look]]) => (
        <div key={n} className={classes('flex justify-between gap-4', look && looks[look])}>
          <dt className="wrap-anywhere">
            <FigureName name={name} />
          </dt>
          <dd className={classes('figures whitespace-nowrap', look === 'aside' && 'pr-24')}>
            {moneyText(minor, of.currency)}
          </dd>
        </div>
      ))}
    </dl>
  )
}
