import type { ProvisionalCount } from '#shared/drawers/contract'
import { Callout } from '../../../ui/banner'
import { formatMoney, listOf } from '../../../ui/text'
import { drawerPaperText, drawerText } from '../../../ui/text/later'
import { PaperNumbersFirst } from '../paper-numbers-form'
import { PaperButtons } from '../report/paper-buttons'

/** A count that is queued on this till until the cluster is reachable. */
export function ProvisionalNote({ count: { counted, shift } }: { count: ProvisionalCount }) {
  const sums = Object.entries(counted.cash).map(([currency, minor]) => formatMoney(minor, currency))
  return (
    <>
      <Callout tone="warn" title={`${drawerPaperText.titles.provisional}: ${listOf(sums)}`}>
        {drawerText.counting.provisional}
      </Callout>
      <PaperNumbersFirst />
      <PaperButtons paper={{ is: 'provisional', shift }} />
    </>
  )
}
