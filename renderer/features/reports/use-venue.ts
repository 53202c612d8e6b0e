import { useMemo } from 'react'
import { usualDayStart } from '#shared/base/business-day'
import { useTerminal, useTimeZone } from '../../stores/terminal'
import { useNow } from '../../ui/use-now'
import { type BusinessDaySettings, type DayAndHour, venueMoment } from './rules/days'
import type { ValueFormatContext } from './rules/value-text'

const minuteMs = 60_000

/** The current business day and hour. The object stays the same until either changes. */
export function useVenueMoment(): DayAndHour {
  const { day, hour } = venueMoment(useNow(minuteMs), useVenueDays())
  return useMemo(() => ({ day, hour }), [day, hour])
}

/** The settings for formatting a page's values; `currency` is undefined until the page has data. */
export function useTelling(currency = ''): ValueFormatContext {
  const { timeZone, businessDayStartsAt } = useVenueDays()
  return useMemo(
    () => ({ currency, timeZone, businessDayStartsAt }),
    [currency, timeZone, businessDayStartsAt],
  )
}

function useVenueDays(): BusinessDaySettings {
  const businessDayStartsAt = useTerminal(state => state.welcome?.businessDayStartsAt ?? usualDayStart)
  return { timeZone: useTimeZone(), businessDayStartsAt }
}
