import { useEffect } from 'react'
import type { Closing } from '#shared/drawers/report'
import { sinceClosing, takenIn } from '#shared/drawers/since-closing'
import { daysAfter } from '#shared/events/date-pattern'
import { followReportingCopy, useReportingCopy } from '../../../stores/reporting-copy'
import { terminal } from '../../../transport'
import { useRead } from '../../../ui/use-latest'

/** Loads the adjustments and corrections made since a Z report was sealed. Managers only. */
export function useSinceClosing(closing: Closing, today: string) {
  const { day, currency } = closing.shift
  // The first request opens the reporting copy, which cannot respond until it has been built.
  useEffect(followReportingCopy, [])
  // The copy can lag behind a recovered sale, so a report that awaits approval is also read again as the copy advances.
  const version = useReportingCopy(copy => copy.phase === 'live' && (!!closing.approved || copy.revision))
  // Corrections are dated when they are made, which is before the shift's day if its till's clock was fast.
  const [from = day] = [day, daysAfter(closing.at.slice(0, 10), -1), today].sort()
  return useRead(async () => {
    const [[page], { movements, recoveredShifts }] = await Promise.all([
      terminal.reports.read([{ names: ['by-shift'], filter: { from: day, until: day, currency } }]),
      terminal.drawers.days({ from, until: today }),
    ])
    const taken = takenIn(page?.reports[0]?.rows ?? [])
    return sinceClosing(closing, { currency, movements, recoveredShifts, taken })
  }, version)
}
