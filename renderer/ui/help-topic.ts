import { useEffect } from 'react'

/** The page of `docs/` that *Help* opens, and after `#` the anchor of one of its headings. */
export type ManualPage = `${'counter' | 'office' | 'operating'}/${string}`

const topics: ManualPage[] = []

/** While a form is open, *Help* explains that form, and not its screen. */
export function useHelpTopic(page: ManualPage | undefined): void {
  useEffect(() => {
    if (!page) return
    topics.push(page)
    return () => void topics.splice(topics.lastIndexOf(page), 1)
  }, [page])
}

/** The topic of the form that was opened last. */
export const helpTopic = (): ManualPage | undefined => topics.at(-1)
