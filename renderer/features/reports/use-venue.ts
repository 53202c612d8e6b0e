import { useMemo } from 'react'
import { usualDayStart } from '#shared/base/business-day'
import { useTerminal, useTimeZone } from '../../stores/terminal'
import { useNow } from '../../ui/use-now'
import { type VenueDays, type VenueMoment, venueMoment } from './rules/days'
import type { Telling } from './rules/value-text'

const minuteMs = 60_000

/** The current business day and hour. The object stays the same until either changes. */
export function useVenueMoment(): VenueMoment {
  const { day, hour } = venueMoment(useNow(minuteMs), useVenueDays())
  return useMemo(() => ({ day, hour }), [day, hour])
}

/** The settings for formatting a page's values; `currency` is undefined until the page has data. */
export function useTelling(currency = ''): Telling {
  const { timeZone, businessDayStartsAt } = useVenueDays()
  return useMemo(
    () => ({ currency, timeZone, businessDayStartsAt }),
    [currency, timeZone, businessDayStartsAt],
  )
}

function useVenueDays(): VenueDays {
  const businessDayStartsAt = useTerminal(state => state.welcome?.businessDayStartsAt ?? usualDayStart)
  return { timeZone: useTimeZone(), businessDayStartsAt }
}
