import { useEffect, useMemo } from 'react'
import { terminal } from '../../../transport'
import { useLatest } from '../../../ui/use-latest'
import { type Programme, programmeOf } from '../rules/choices'
import { daysOf } from '../rules/days'
import { useTelling } from '../use-house'
import { rowsOf } from '../use-reports'

export interface Choices extends Programme {
  types: readonly string[]
  currencies: readonly string[]
}

const readAll = async (today: string, currency: string | undefined) => {
  const filter = { ...daysOf('everything', today), ...(currency && { currency }) }
  const [page] = await terminal.reports.read([{ names: ['performances'], filter }])
  return page
}

/** What there is to choose from: the productions with their dates, their types, and the currencies. */
export function useChoices(today: string, currency: string | undefined): Choices {
  const told = useTelling()
  const { answer, run } = useLatest(readAll)
  useEffect(() => void run(today, currency), [run, today, currency])
  return useMemo(() => {
    const programme = programmeOf(rowsOf(answer, 'performances'), told)
    const types = new Set(programme.events.map(({ type }) => type).filter(Boolean))
    return { ...programme, types: [...types].sort(), currencies: answer?.currencies ?? [] }
  }, [answer, told])
}
