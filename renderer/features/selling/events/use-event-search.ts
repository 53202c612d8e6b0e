import { useEffect, useState } from 'react'
import { notify } from '../../../sale/page-till'
import { noticeOf } from '../../../sale/rules/notices'
import { pause, terminal } from '../../../transport'

const debounceMs = 120

export interface EventSearch {
  /** The ids of the matching events, best first; undefined when there is no search. */
  found: readonly string[] | undefined
  /** Whether `found` is for the current text rather than an earlier search. */
  isSettled: boolean
}

/** Searches events as `text` is typed. Keeps the old results until the latest ones arrive, to avoid flicker. */
export function useEventSearch(text: string): EventSearch {
  const [answer, setAnswer] = useState<{ text: string; found: readonly string[] }>()
  const wanted = text.trim()
  useEffect(() => {
    if (wanted === '') return
    const newer = new AbortController()
    search(wanted, newer.signal).then(
      found => newer.signal.aborted || setAnswer({ text: wanted, found }),
      failure => newer.signal.aborted || notify(noticeOf({ failure, lines: [] })),
    )
    return () => newer.abort()
  }, [wanted])
  if (wanted === '') return { found: undefined, isSettled: true }
  return { found: answer?.found, isSettled: answer?.text === wanted }
}

async function search(text: string, signal: AbortSignal): Promise<readonly string[]> {
  await pause(debounceMs, signal)
  if (signal.aborted) return []
  const { eventIds } = await terminal.events.search({ text, limit: 500 }, { signal })
  return eventIds
}
