import { RefreshCw } from 'lucide-react'
import type { OwnEvent } from '#shared/promoters/contract'
import { Button } from '../../../ui/button'
import { dayAndYear, timeOfDay, weekday } from '../../../ui/dates'
import { named } from '../../../ui/text'
import { reportsText } from '../../../ui/text/later'
import type { ActionState } from '../../../ui/use-action'

/** `Fri 20 Nov 2026, 19:30` */
export const whenOf = ({ start }: OwnEvent, timeZone: string): string =>
  `${weekday(start, timeZone)} ${dayAndYear(start, timeZone)}, ${timeOfDay(start, timeZone)}`

/** `Row A, seat 1; Row A, seat 2`, or `3 × Floor` for standing places. */
export function placesText(labels: readonly string[]): string {
  return [...new Set(labels)]
    .map(label => {
      const times = labels.filter(other => other === label).length
      return times > 1 ? `${times} × ${named(label)}` : named(label)
    })
    .join('; ')
}

export function RefreshButton({ state, run }: { state: ActionState; run(): unknown }) {
  return (
    <Button busy={state.status === 'busy'} icon={<RefreshCw size={14} aria-hidden />} onClick={() => run()}>
      {reportsText.stamp.again}
    </Button>
  )
}
