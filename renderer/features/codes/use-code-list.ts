import { useCallback, useEffect, useState } from 'react'
import { useLatest } from '../../ui/use-latest'

interface CodeListPage<T> {
  found: T[]
  more: boolean
}

const partOf = 100

/** A paged list of the codes that begin with the typed text. `ask` must be a stable function. */
export function useCodeList<T extends { code: string }>(
  ask: (part: { startsWith: string; after?: string; limit: number }) => Promise<CodeListPage<T>>,
) {
  const [startsWith, setStartsWith] = useState('')
  const {
    state,
    answer: list,
    run,
  } = useLatest(
    useCallback(
      async (begins: string, before: readonly T[]): Promise<CodeListPage<T>> => {
        const after = before.at(-1)?.code
        const part = await ask({ startsWith: begins, limit: partOf, ...(after !== undefined && { after }) })
        return { found: [...before, ...part.found], more: part.more }
      },
      [ask],
    ),
  )
  useEffect(() => void run('', []), [run])
  return {
    list,
    state,
    startsWith,
    /** Truncates the search text to the maximum code length. */
    find(typed: string) {
      const begins = typed.slice(0, 120)
      setStartsWith(begins)
      void run(begins, [])
    },
    showMore: () => void run(startsWith, list?.found ?? []),
    reload: () => run(startsWith, []),
  }
}
