import { useEffect } from 'react'

/** The page in `docs/` that *Help* opens, optionally followed by `#` and a heading anchor. */
export type ManualPage = `${'counter' | 'office' | 'operating'}/${string}`

const topics: ManualPage[] = []

/** While a form is open, *Help* explains that form rather than its screen. */
export function useHelpTopic(page: ManualPage | undefined): void {
  useEffect(() => {
    if (!page) return
    topics.push(page)
    return () => void topics.splice(topics.lastIndexOf(page), 1)
  }, [page])
}

/** The topic of the form that was opened last. */
export const helpTopic = (): ManualPage | undefined => topics.at(-1)
