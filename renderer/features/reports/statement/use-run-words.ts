import { useMemo } from 'react'
import type { SettlementLine } from '#shared/drawers/settlement'
import { useTimeZone } from '../../../stores/terminal'
import { useChoices } from '../filter/use-choices'
import { runInWords } from './run-words'

/** `runInWords` with the venue's productions. */
export function useRunWords(): (lines: readonly SettlementLine[]) => string {
  const { productions } = useChoices()
  const timeZone = useTimeZone()
  return useMemo(() => {
    const productionOf = new Map(
      productions.flatMap(production => production.dates.map(({ eventId }) => [eventId, production])),
    )
    return lines => runInWords(lines, productionOf, timeZone)
  }, [productions, timeZone])
}
