import { useEffect, useMemo } from 'react'
import type { Production } from '#shared/events/productions'
import { followReportingCopy, useReportingCopy } from '../../../../stores/reporting-copy'
import { terminal } from '../../../../transport'
import { useRead } from '../../../../ui/use-latest'

/** Net sales by event id, each in the event's own currency. Undefined until the report has loaded. */
export type Takings = ReadonlyMap<unknown, number> | undefined

export function useTakings(production: Production): Takings {
  const { productionId, dates } = production
  // The first request opens the reporting copy, which cannot respond until it has been built.
  useEffect(followReportingCopy, [])
  const isLive = useReportingCopy(({ phase }) => phase === 'live')
  const version = useMemo(() => [production, isLive], [production, isLive])
  return useRead(async () => {
    const takings = new Map<unknown, number>()
    for (const currency of new Set(dates.map(date => date.currency))) {
      const filter = { from: '1970-01-01', until: '9999-12-31', productionId, currency }
      const [page] = await terminal.reports.read([{ names: ['with-comps'], filter }])
      for (const [eventId, _tickets, _comps, net] of page?.reports[0]?.rows ?? [])
        takings.set(eventId, Number(net))
    }
    return takings
  }, version).answer
}
