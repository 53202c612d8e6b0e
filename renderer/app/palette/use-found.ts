import { useEffect, useState } from 'react'
import { pause } from '../../transport'
import type { Finder, SearchResult } from '../../ui/finder'

const debounceMs = 100

/**
 * `old`: the first result may still change, because it is for an earlier query or a higher-ranked finder is pending.
 * `partial`: only lower-ranked finders are pending.
 */
export type SearchStatus = 'old' | 'partial' | 'complete'

/** One finder's results, with its heading. */
export interface FoundGroup {
  heading: string
  found: readonly SearchResult[]
}

/**
 * Each finder's results for `text`, as soon as they arrive. The previous results are kept until then, so that the list
 * does not flicker. If a finder fails, it has no results and the others are unaffected.
 */
export function useFound(
  finders: readonly Finder[],
  text: string,
): { groups: FoundGroup[]; search: SearchStatus } {
  const wanted = text.trim()
  const [answers, setAnswers] = useState<{
    text: string
    byHeading: ReadonlyMap<string, readonly SearchResult[]>
  }>()
  useEffect(() => {
    if (wanted === '') return
    const newer = new AbortController()
    const ask = async (finder: Finder) => {
      const found = await finder.find(wanted, newer.signal).catch(() => [])
      if (newer.signal.aborted) return
      setAnswers(before => ({
        text: wanted,
        byHeading: new Map(before?.text === wanted ? before.byHeading : []).set(finder.heading, found),
      }))
    }
    void pause(debounceMs, newer.signal).then(() => {
      if (!newer.signal.aborted) for (const finder of finders) void ask(finder)
    })
    return () => newer.abort()
  }, [finders, wanted])
  if (wanted === '') return { groups: [], search: 'complete' }
  const groups = finders.flatMap(({ heading }) => {
    const found = answers?.byHeading.get(heading) ?? []
    return found.length > 0 ? [{ heading, found }] : []
  })
  if (answers?.text !== wanted) return { groups, search: 'old' }
  const awaited = finders.findIndex(({ heading }) => !answers.byHeading.has(heading))
  if (awaited < 0) return { groups, search: 'complete' }
  const isFirstKnown = finders.slice(0, awaited).some(({ heading }) => answers.byHeading.get(heading)?.length)
  return { groups, search: isFirstKnown ? 'partial' : 'old' }
}
